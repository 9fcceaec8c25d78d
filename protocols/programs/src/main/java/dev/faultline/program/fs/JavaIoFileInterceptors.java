package dev.faultline.program.fs;

import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.storage.Inode;
import dev.faultline.program.storage.PathNames;
import java.io.File;
import java.io.IOException;
import java.util.Optional;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** The native methods behind {@code java.io.File}. */
public final class JavaIoFileInterceptors {
  private static final String FS = "java.io.UnixFileSystem.";

  // The constants of java.io.FileSystem.
  private static final int EXISTS = 1;
  private static final int REGULAR = 2;
  private static final int DIRECTORY = 4;
  private static final int WRITE = 2;
  private static final int SPACE_TOTAL = 0;

  private final FileSystem files;

  private interface Action {
    void run() throws IOException;
  }

  public JavaIoFileInterceptors(FileSystem files) {
    this.files = files;
  }

  @InterceptsJdkMethod(FS + "canonicalize0")
  String canonicalize(Object fs, String path) {
    return PathNames.canonical(path);
  }

  @InterceptsJdkMethod(FS + "getBooleanAttributes0")
  int attributes(Object fs, File file) {
    return find(file)
        .map(inode ->
            EXISTS | (inode.isDirectory() ? DIRECTORY : 0) | (inode.isRegular() ? REGULAR : 0))
        .orElse(0);
  }

  @InterceptsJdkMethod(FS + "checkAccess0")
  boolean mayAccess(Object fs, File file, int access) {
    return succeeds(() -> files.access(file.getPath(), access));
  }

  /** The times of real files differ between machines. */
  @InterceptsJdkMethod(FS + "getLastModifiedTime0")
  long lastModified(Object fs, File file) {
    return TimeUnit.NANOSECONDS.toMillis(
        files
            .find(file.getPath())
            .map(Inode::modifiedNanos)
            .orElseGet(() -> files.exists(file.getPath()) ? Inode.INSTALLED_NANOS : 0L));
  }

  @InterceptsJdkMethod(FS + "getLength0")
  long length(Object fs, File file) {
    return find(file).map(inode -> inode.content().size()).orElse(0L);
  }

  @InterceptsJdkMethod(FS + "list0")
  String @Nullable [] list(Object fs, File directory) {
    try {
      return files.list(directory.getPath()).toArray(String[]::new);
    } catch (IOException e) {
      return null;
    }
  }

  @InterceptsJdkMethod(FS + "getSpace0")
  long space(Object fs, File file, int kind) {
    if (files.find(file.getPath()).isEmpty()) {
      return 0;
    }
    return kind == SPACE_TOTAL ? FileSystem.CAPACITY_BYTES : files.freeBytes();
  }

  @InterceptsJdkMethod(FS + "getNameMax0")
  long nameMax() {
    return FileSystem.NAME_MAX;
  }

  @InterceptsJdkMethod(FS + "createFileExclusively0")
  boolean createFile(Object fs, String path) throws IOException {
    return files.createIfAbsent(path, Inode.REGULAR | 0666).isPresent();
  }

  @InterceptsJdkMethod(FS + "createDirectory0")
  boolean createDirectory(Object fs, File file) {
    return succeeds(() -> files.create(file.getPath(), Inode.DIRECTORY | 0777));
  }

  @InterceptsJdkMethod(FS + "delete0")
  boolean delete(Object fs, File file) {
    return succeeds(() -> files.remove(file.getPath(), files.get(file.getPath()).isDirectory()));
  }

  @InterceptsJdkMethod(FS + "rename0")
  boolean rename(Object fs, File from, File to) {
    return succeeds(() -> files.rename(from.getPath(), to.getPath()));
  }

  @InterceptsJdkMethod(FS + "setLastModifiedTime0")
  boolean setLastModified(Object fs, File file, long millis) {
    return succeeds(
        () -> files.setModified(files.get(file.getPath()), TimeUnit.MILLISECONDS.toNanos(millis)));
  }

  @InterceptsJdkMethod(FS + "setPermission0")
  boolean setPermission(Object fs, File file, int access, boolean enables, boolean isOwnerOnly) {
    int bits = access * (isOwnerOnly ? 0100 : 0111);
    return succeeds(() -> {
      Inode inode = files.get(file.getPath());
      files.setPermissions(inode, enables ? inode.mode() | bits : inode.mode() & ~bits);
    });
  }

  @InterceptsJdkMethod(FS + "setReadOnly0")
  boolean setReadOnly(Object fs, File file) {
    return setPermission(fs, file, WRITE, false, false);
  }

  private Optional<Inode> find(File file) {
    try {
      return Optional.of(files.stat(file.getPath()));
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  private static boolean succeeds(Action action) {
    try {
      action.run();
      return true;
    } catch (IOException e) {
      return false;
    }
  }
}
