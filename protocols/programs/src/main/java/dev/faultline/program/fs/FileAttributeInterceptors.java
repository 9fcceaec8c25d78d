package dev.faultline.program.fs;

import static dev.faultline.program.fs.UnixNativeCallHelpers.CALL;
import static dev.faultline.program.fs.UnixNativeCallHelpers.path;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.RunOriginalMethodException;
import dev.faultline.program.storage.Inode;
import java.io.IOException;
import java.util.List;

/** The attributes of files and of the file system. There is one user, who may access everything. */
public final class FileAttributeInterceptors {
  private static final int BLOCK_BYTES = 4096;
  private static final long NANOS_PER_SECOND = 1_000_000_000;

  private final FileSystem files;

  public FileAttributeInterceptors(FileSystem files) {
    this.files = files;
  }

  @InterceptsJdkMethod(CALL + "stat0")
  int stat(long path, Object attributes) {
    return UnixNativeCallHelpers.errno(() -> describe(files.stat(path(path)), attributes));
  }

  @InterceptsJdkMethod(CALL + "lstat0")
  void statLink(long path, Object attributes) throws Exception {
    UnixNativeCallHelpers.run(() -> describe(files.stat(path(path)), attributes));
  }

  @InterceptsJdkMethod(CALL + "fstat0")
  void statOpen(int fd, Object attributes) throws Exception {
    UnixNativeCallHelpers.run(() -> describe(files.file(fd).inode, attributes));
  }

  private static void describe(Inode inode, Object attributes) {
    UnixNativeCallHelpers.setInt(attributes, "st_mode", inode.mode());
    UnixNativeCallHelpers.setInt(attributes, "st_nlink", inode.links());
    UnixNativeCallHelpers.setLong(attributes, "st_ino", inode.number());
    UnixNativeCallHelpers.setLong(attributes, "st_size", inode.content().size());
    for (String time : List.of("st_atime", "st_mtime", "st_ctime")) {
      UnixNativeCallHelpers.setLong(
          attributes, time + "_sec", Math.floorDiv(inode.modifiedNanos(), NANOS_PER_SECOND));
      UnixNativeCallHelpers.setLong(
          attributes, time + "_nsec", Math.floorMod(inode.modifiedNanos(), NANOS_PER_SECOND));
    }
  }

  @InterceptsJdkMethod(CALL + "access0")
  int access(long path, int mode) {
    return UnixNativeCallHelpers.errno(() -> files.access(path(path), mode));
  }

  @InterceptsJdkMethod(CALL + "chmod0")
  void setPermissions(long path, int mode) throws Exception {
    UnixNativeCallHelpers.run(() -> files.setPermissions(files.get(path(path)), mode));
  }

  @InterceptsJdkMethod(CALL + "fchmod0")
  void setPermissionsOfOpen(int fd, int mode) throws Exception {
    UnixNativeCallHelpers.run(() -> files.setPermissions(simulated(fd), mode));
  }

  @InterceptsJdkMethod(CALL + "utimensat0")
  void setTimes(int directory, long path, long accessed, long modified) throws Exception {
    UnixNativeCallHelpers.run(() -> files.setModified(files.get(path(path)), modified));
  }

  @InterceptsJdkMethod(CALL + "futimens0")
  void setTimesOfOpen(int fd, long accessed, long modified) throws Exception {
    UnixNativeCallHelpers.run(() -> files.setModified(simulated(fd), modified));
  }

  /**
   * A descriptor that is open only for reading still suffices to change a real file's attributes.
   */
  private Inode simulated(int fd) throws IOException {
    try {
      return files.file(fd).inode;
    } catch (RunOriginalMethodException real) {
      throw Errno.EROFS.exception();
    }
  }

  @InterceptsJdkMethod({CALL + "chown0", CALL + "lchown0"})
  void setOwner(long path) throws Exception {
    UnixNativeCallHelpers.run(() -> files.get(path(path)));
  }

  @InterceptsJdkMethod({CALL + "fchown0", CALL + "getpwnam0", CALL + "getgrnam0"})
  int onlyUser() {
    return 0;
  }

  @InterceptsJdkMethod({CALL + "getpwuid", CALL + "getgrgid"})
  byte[] userName() {
    return UnixNativeCallHelpers.bytes("faultline");
  }

  @InterceptsJdkMethod(CALL + "statvfs0")
  void statFileSystem(long path, Object attributes) {
    UnixNativeCallHelpers.setLong(attributes, "f_frsize", BLOCK_BYTES);
    UnixNativeCallHelpers.setLong(attributes, "f_blocks", FileSystem.CAPACITY_BYTES / BLOCK_BYTES);
    UnixNativeCallHelpers.setLong(attributes, "f_bfree", files.freeBytes() / BLOCK_BYTES);
    UnixNativeCallHelpers.setLong(attributes, "f_bavail", files.freeBytes() / BLOCK_BYTES);
  }

  @InterceptsJdkMethod("sun.nio.fs.LinuxFileSystem.getMountEntries")
  List<Object> mounts() {
    Object root = JdkInternals.newMountEntry();
    UnixNativeCallHelpers.setText(root, "name", "/dev/sda1");
    UnixNativeCallHelpers.setText(root, "dir", "/");
    UnixNativeCallHelpers.setText(root, "fstype", "ext4");
    UnixNativeCallHelpers.setText(root, "opts", "rw,nouser_xattr");
    return List.of(root);
  }
}
