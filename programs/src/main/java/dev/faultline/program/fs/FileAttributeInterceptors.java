package dev.faultline.program.fs;

import static dev.faultline.program.fs.UnixNativeConventions.CALL;
import static dev.faultline.program.fs.UnixNativeConventions.path;

import dev.faultline.program.bridge.Vm;
import dev.faultline.program.kernel.Intercept;
import dev.faultline.program.kernel.PassthroughSignal;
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

  @Intercept(CALL + "stat0")
  int stat(long path, Object attributes) {
    return UnixNativeConventions.errno(() -> describe(files.stat(path(path)), attributes));
  }

  @Intercept(CALL + "lstat0")
  void statLink(long path, Object attributes) throws Exception {
    UnixNativeConventions.run(() -> describe(files.stat(path(path)), attributes));
  }

  @Intercept(CALL + "fstat0")
  void statOpen(int fd, Object attributes) throws Exception {
    UnixNativeConventions.run(() -> describe(files.file(fd).inode, attributes));
  }

  private static void describe(Inode inode, Object attributes) {
    UnixNativeConventions.setInt(attributes, "st_mode", inode.mode());
    UnixNativeConventions.setInt(attributes, "st_nlink", inode.links());
    UnixNativeConventions.setLong(attributes, "st_ino", inode.number());
    UnixNativeConventions.setLong(attributes, "st_size", inode.content().size());
    for (String time : List.of("st_atime", "st_mtime", "st_ctime")) {
      UnixNativeConventions.setLong(
          attributes, time + "_sec", Math.floorDiv(inode.modifiedNanos(), NANOS_PER_SECOND));
      UnixNativeConventions.setLong(
          attributes, time + "_nsec", Math.floorMod(inode.modifiedNanos(), NANOS_PER_SECOND));
    }
  }

  @Intercept(CALL + "access0")
  int access(long path, int mode) {
    return UnixNativeConventions.errno(() -> files.access(path(path), mode));
  }

  @Intercept(CALL + "chmod0")
  void setPermissions(long path, int mode) throws Exception {
    UnixNativeConventions.run(() -> files.setPermissions(files.get(path(path)), mode));
  }

  @Intercept(CALL + "fchmod0")
  void setPermissionsOfOpen(int fd, int mode) throws Exception {
    UnixNativeConventions.run(() -> files.setPermissions(simulated(fd), mode));
  }

  @Intercept(CALL + "utimensat0")
  void setTimes(int directory, long path, long accessed, long modified) throws Exception {
    UnixNativeConventions.run(() -> files.setModified(files.get(path(path)), modified));
  }

  @Intercept(CALL + "futimens0")
  void setTimesOfOpen(int fd, long accessed, long modified) throws Exception {
    UnixNativeConventions.run(() -> files.setModified(simulated(fd), modified));
  }

  /**
   * A descriptor that is open only for reading still suffices to change a real file's attributes.
   */
  private Inode simulated(int fd) throws IOException {
    try {
      return files.file(fd).inode;
    } catch (PassthroughSignal real) {
      throw Errno.EROFS.exception();
    }
  }

  @Intercept({CALL + "chown0", CALL + "lchown0"})
  void setOwner(long path) throws Exception {
    UnixNativeConventions.run(() -> files.get(path(path)));
  }

  @Intercept({CALL + "fchown0", CALL + "getpwnam0", CALL + "getgrnam0"})
  int onlyUser() {
    return 0;
  }

  @Intercept({CALL + "getpwuid", CALL + "getgrgid"})
  byte[] userName() {
    return UnixNativeConventions.bytes("faultline");
  }

  @Intercept(CALL + "statvfs0")
  void statFileSystem(long path, Object attributes) {
    UnixNativeConventions.setLong(attributes, "f_frsize", BLOCK_BYTES);
    UnixNativeConventions.setLong(attributes, "f_blocks", FileSystem.CAPACITY_BYTES / BLOCK_BYTES);
    UnixNativeConventions.setLong(attributes, "f_bfree", files.freeBytes() / BLOCK_BYTES);
    UnixNativeConventions.setLong(attributes, "f_bavail", files.freeBytes() / BLOCK_BYTES);
  }

  @Intercept("sun.nio.fs.LinuxFileSystem.getMountEntries")
  List<Object> mounts() {
    Object root = Vm.newMountEntry();
    UnixNativeConventions.setText(root, "name", "/dev/sda1");
    UnixNativeConventions.setText(root, "dir", "/");
    UnixNativeConventions.setText(root, "fstype", "ext4");
    UnixNativeConventions.setText(root, "opts", "rw,nouser_xattr");
    return List.of(root);
  }
}
