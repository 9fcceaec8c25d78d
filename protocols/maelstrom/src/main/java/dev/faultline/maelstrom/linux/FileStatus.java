package dev.faultline.maelstrom.linux;

import java.nio.ByteBuffer;

/** The fields of {@code struct stat} that say what a file is. */
public record FileStatus(long inode, int mode, long device) {
  public static final int BYTES = 144;

  private static final int TYPE_MASK = 0xf000;
  private static final int PIPE = 0x1000;
  private static final int CHARACTER_DEVICE = 0x2000;
  private static final int DIRECTORY = 0x4000;
  private static final int REGULAR = 0x8000;
  private static final long DEV_RANDOM = 0x108;
  private static final long DEV_URANDOM = 0x109;

  public static FileStatus of(ByteBuffer stat) {
    return new FileStatus(stat.getLong(8), stat.getInt(24), stat.getLong(40));
  }

  public boolean isPipe() {
    return type() == PIPE;
  }

  public boolean isRegular() {
    return type() == REGULAR;
  }

  public boolean isRandomDevice() {
    return type() == CHARACTER_DEVICE && (device == DEV_RANDOM || device == DEV_URANDOM);
  }

  /** Returns whether a call can block on it, as on a pipe, a socket or an eventfd. */
  public boolean canBlock() {
    return type() != REGULAR && type() != DIRECTORY && type() != CHARACTER_DEVICE;
  }

  private int type() {
    return mode & TYPE_MASK;
  }
}
