package dev.faultline.program.fs;

import static dev.faultline.program.fs.Unix.CALL;
import static dev.faultline.program.fs.Unix.path;

import dev.faultline.program.bridge.Vm;
import dev.faultline.program.kernel.Intercept;
import dev.faultline.program.kernel.Passthrough;
import dev.faultline.program.storage.Inode;
import java.io.IOException;
import java.util.List;

/** The attributes of files and of the file system. There is one user, who may access everything. */
public final class AttributeCalls {
  private static final int BLOCK_BYTES = 4096;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final FileSystem files;

  public AttributeCalls(FileSystem files) {
    this.files = files;
  }

  @Intercept(CALL + "stat0")
  int stat(long path, Object attributes) {
    return Unix.errno(() -> describe(files.stat(path(path)), attributes));
  }

  @Intercept(CALL + "lstat0")
  void statLink(long path, Object attributes) throws Exception {
    Unix.run(() -> describe(files.stat(path(path)), attributes));
  }

  @Intercept(CALL + "fstat0")
  void statOpen(int fd, Object attributes) throws Exception {
    Unix.run(() -> describe(files.file(fd).inode, attributes));
  }

  private static void describe(Inode inode, Object attributes) {
    Unix.setInt(attributes, "st_mode", inode.mode());
    Unix.setInt(attributes, "st_nlink", inode.links());
    Unix.setLong(attributes, "st_ino", inode.number());
    Unix.setLong(attributes, "st_size", inode.content().size());
    for (String time : List.of("st_atime", "st_mtime", "st_ctime")) {
      Unix.setLong(
          attributes, time + "_sec", Math.floorDiv(inode.modifiedNanos(), NANOS_PER_SECOND));
      Unix.setLong(
          attributes, time + "_nsec", Math.floorMod(inode.modifiedNanos(), NANOS_PER_SECOND));
    }
  }

  @Intercept(CALL + "access0")
  int access(long path, int mode) {
    return Unix.errno(() -> files.access(path(path), mode));
  }

  @Intercept(CALL + "chmod0")
  void setPermissions(long path, int mode) throws Exception {
    Unix.run(() -> files.setPermissions(files.get(path(path)), mode));
  }

  @Intercept(CALL + "fchmod0")
  void setPermissionsOfOpen(int fd, int mode) throws Exception {
    Unix.run(() -> files.setPermissions(simulated(fd), mode));
  }

  @Intercept(CALL + "utimensat0")
  void setTimes(int directory, long path, long accessed, long modified) throws Exception {
    Unix.run(() -> files.setModified(files.get(path(path)), modified));
  }

  @Intercept(CALL + "futimens0")
  void setTimesOfOpen(int fd, long accessed, long modified) throws Exception {
    Unix.run(() -> files.setModified(simulated(fd), modified));
  }

  /**
   * A descriptor that is open only for reading still suffices to change a real file's attributes.
   */
  private Inode simulated(int fd) throws IOException {
    try {
      return files.file(fd).inode;
    } catch (Passthrough real) {
      throw Errno.EROFS.exception();
    }
  }

  @Intercept({CALL + "chown0", CALL + "lchown0"})
  void setOwner(long path) throws Exception {
    Unix.run(() -> files.get(path(path)));
  }

  @Intercept({CALL + "fchown0", CALL + "getpwnam0", CALL + "getgrnam0"})
  int onlyUser() {
    return 0;
  }

  @Intercept({CALL + "getpwuid", CALL + "getgrgid"})
  byte[] userName() {
    return Unix.bytes("faultline");
  }

  @Intercept(CALL + "statvfs0")
  void statFileSystem(long path, Object attributes) {
    Unix.setLong(attributes, "f_frsize", BLOCK_BYTES);
    Unix.setLong(attributes, "f_blocks", FileSystem.CAPACITY_BYTES / BLOCK_BYTES);
    Unix.setLong(attributes, "f_bfree", files.freeBytes() / BLOCK_BYTES);
    Unix.setLong(attributes, "f_bavail", files.freeBytes() / BLOCK_BYTES);
  }

  @Intercept("sun.nio.fs.LinuxFileSystem.getMountEntries")
  List<Object> mounts() {
    Object root = Vm.newMountEntry();
    Unix.setText(root, "name", "/dev/sda1");
    Unix.setText(root, "dir", "/");
    Unix.setText(root, "fstype", "ext4");
    Unix.setText(root, "opts", "rw,nouser_xattr");
    return List.of(root);
  }
}
