package dev.faultline.program.fs;

import static dev.faultline.program.fs.UnixNativeCallHelpers.CALL;
import static dev.faultline.program.fs.UnixNativeCallHelpers.path;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.InterceptsJdkMethod;
import dev.faultline.program.kernel.PerProcessStatic;
import dev.faultline.program.kernel.RunOriginalMethodException;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.storage.Inode;
import dev.faultline.program.storage.PathNames;
import dev.faultline.program.wire.NoticeKind;
import java.io.FileDescriptor;
import java.io.FileInputStream;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Path;
import java.nio.file.WatchEvent;
import java.nio.file.WatchKey;
import java.nio.file.WatchService;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** The system calls with which {@code java.nio.file} opens, copies, moves and lists files. */
@SuppressWarnings("DoNotCallSuggester") // Only rewritten code calls handlers.
public final class NioFileInterceptors {
  private static final int COPY_BYTES = 65_536;

  private final SimulatedKernel kernel;
  private final FileSystem files;
  private final Map<Long, Iterator<String>> listings = new HashMap<>();
  private long lastListing;

  public NioFileInterceptors(SimulatedKernel kernel, FileSystem files) {
    this.kernel = kernel;
    this.files = files;
  }

  @InterceptsJdkMethod(CALL + "open0")
  int open(long path, int flags, int mode) throws Exception {
    return UnixNativeCallHelpers.call(() -> files.open(path(path), flags, mode));
  }

  @InterceptsJdkMethod(CALL + "close0")
  void close(int fd) {
    kernel.descriptors().close(fd);
  }

  @InterceptsJdkMethod(CALL + "mkdir0")
  void createDirectory(long path, int mode) throws Exception {
    UnixNativeCallHelpers.run(() -> files.create(path(path), Inode.DIRECTORY | mode));
  }

  @InterceptsJdkMethod(CALL + "rmdir0")
  void removeDirectory(long path) throws Exception {
    UnixNativeCallHelpers.run(() -> files.remove(path(path), true));
  }

  @InterceptsJdkMethod(CALL + "unlink0")
  void unlink(long path) throws Exception {
    UnixNativeCallHelpers.run(() -> files.remove(path(path), false));
  }

  @InterceptsJdkMethod(CALL + "link0")
  void link(long existing, long path) throws Exception {
    UnixNativeCallHelpers.run(() -> files.link(path(existing), path(path)));
  }

  @InterceptsJdkMethod(CALL + "rename0")
  void rename(long from, long to) throws Exception {
    UnixNativeCallHelpers.run(() -> files.rename(path(from), path(to)));
  }

  @InterceptsJdkMethod(CALL + "realpath0")
  byte[] realPath(long address) throws Exception {
    String path = path(address);
    UnixNativeCallHelpers.run(() -> {
      if (!files.isReal(path)) {
        files.stat(path);
      } else if (!files.exists(path)) {
        throw Errno.ENOENT.exception();
      }
    });
    return UnixNativeCallHelpers.bytes(PathNames.canonical(path));
  }

  @InterceptsJdkMethod(CALL + "readlink0")
  void readLink(long path) throws Exception {
    UnixNativeCallHelpers.run(() -> {
      files.get(path(path));
      throw Errno.EINVAL.exception();
    });
  }

  /**
   * Without these features, the JDK lists directories by path and copies no extended attributes.
   */
  @InterceptsJdkMethod({
    CALL + "openatSupported",
    CALL + "xattrSupported",
    CALL + "fchmodatNoFollowSupported",
    CALL + "flistxattr"
  })
  boolean hasOptionalFeature() {
    return false;
  }

  @InterceptsJdkMethod(CALL + "opendir0")
  long openDirectory(long path) throws Exception {
    listings.put(
        ++lastListing, UnixNativeCallHelpers.call(() -> files.list(path(path))).iterator());
    return lastListing;
  }

  @InterceptsJdkMethod(CALL + "readdir0")
  byte @Nullable [] readDirectory(long listing) {
    Iterator<String> names = Objects.requireNonNull(listings.get(listing));
    return names.hasNext() ? UnixNativeCallHelpers.bytes(names.next()) : null;
  }

  @InterceptsJdkMethod(CALL + "closedir")
  void closeDirectory(long listing) {
    listings.remove(listing);
  }

  /** The source may be a real file. */
  @InterceptsJdkMethod({
    "sun.nio.fs.LinuxFileSystem.directCopy",
    "sun.nio.fs.LinuxFileSystem.bufferedCopy"
  })
  int copy(Object fs, int target, int source) throws Exception {
    FileDescriptor from = new FileDescriptor();
    JdkInternals.number(from, source);
    FileInputStream in = new FileInputStream(from);
    byte[] chunk = new byte[COPY_BYTES];
    UnixNativeCallHelpers.run(() -> {
      for (int count = in.read(chunk); count > 0; count = in.read(chunk)) {
        files.file(target).write(ByteBuffer.wrap(chunk, 0, count));
      }
    });
    return 0;
  }

  /** The original's text depends on the real {@code errno}. */
  @InterceptsJdkMethod(CALL + "strerror")
  byte[] describeError(int number) {
    return UnixNativeCallHelpers.bytes(Errno.describe(number));
  }

  @InterceptsJdkMethod(CALL + "symlink0")
  void symbolicLink() {
    throw kernel.unsupported("a symbolic link");
  }

  @InterceptsJdkMethod("sun.nio.fs.LinuxFileSystem.newWatchService")
  WatchService newWatchService() {
    if (kernel.calls().isUnavailable()) {
      throw kernel.unsupported("a WatchService");
    }
    kernel.calls().notice(NoticeKind.WATCH_SERVICE, "");
    return new PollingWatchService();
  }

  @InterceptsJdkMethod("sun.nio.fs.UnixPath.register")
  WatchKey watch(Object directory, WatchService service, WatchEvent.Kind<?>[] kinds)
      throws IOException {
    if (service instanceof PollingWatchService polling) {
      return polling.register((Path) directory, List.of(kinds));
    }
    throw new RunOriginalMethodException();
  }

  /** The JDK caches open archives by inode number and by URL, which each node has its own of. */
  @PerProcessStatic({
    "java.util.zip.ZipFile$Source.files",
    "sun.net.www.protocol.jar.JarFileFactory.fileCache",
    "sun.net.www.protocol.jar.JarFileFactory.urlCache"
  })
  Map<Object, Object> openArchives() {
    return new HashMap<>();
  }
}
