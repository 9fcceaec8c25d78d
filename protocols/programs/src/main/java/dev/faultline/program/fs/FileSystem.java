package dev.faultline.program.fs;

import dev.faultline.program.bridge.JdkInternals;
import dev.faultline.program.kernel.FileDescriptorTarget;
import dev.faultline.program.kernel.RealMachineAccess;
import dev.faultline.program.kernel.RunOriginalMethodException;
import dev.faultline.program.kernel.SimulatedKernel;
import dev.faultline.program.storage.FileTree;
import dev.faultline.program.storage.Inode;
import dev.faultline.program.storage.PathNames;
import dev.faultline.program.wire.FileChange;
import dev.faultline.program.wire.ProcessInputEvent;
import dev.faultline.program.wire.ProcessOutputAction;
import dev.faultline.trace.CallSite.Call;
import java.io.File;
import java.io.FileDescriptor;
import java.io.IOException;
import java.util.ArrayDeque;
import java.util.Collections;
import java.util.Deque;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files of a process. It has a copy of its node's page cache, and reports each change to the
 * node. The JDK and the class path are real files, which it can only read.
 */
public final class FileSystem {

  // The flags of open(2).
  static final int O_RDONLY = 0;
  static final int O_WRONLY = 1;
  static final int O_RDWR = 2;
  static final int O_CREAT = 0100;
  static final int O_EXCL = 0200;
  static final int O_TRUNC = 01000;
  static final int O_APPEND = 02000;
  static final int O_DSYNC = 010000;

  // The modes of access(2).
  private static final int X_OK = 1;
  private static final int W_OK = 2;

  static final int NAME_MAX = 255;
  static final long CAPACITY_BYTES = 1L << 40;
  private static final int PATH_MAX = 4096;
  private static final int PERMISSIONS = 07777;
  private static final int UMASK = 022;

  /** A name in a directory, and what it refers to. */
  private record Entry(int parent, String name, @Nullable Inode inode) {
    Inode existing() throws IOException {
      if (inode == null) {
        throw Errno.ENOENT.exception();
      }
      return inode;
    }
  }

  private final SimulatedKernel kernel;
  private final FileTree tree;
  private final Set<String> realRoots;
  final PageCache cache;
  private boolean isFull;

  public FileSystem(SimulatedKernel kernel, List<FileChange> files, Set<String> realRoots) {
    this.kernel = kernel;
    this.tree = new FileTree(files);
    this.realRoots = realRoots;
    this.cache = new PageCache(kernel);
  }

  public void setFull(boolean full) {
    isFull = full;
  }

  long freeBytes() {
    if (isFull) {
      kernel.emit(new ProcessOutputAction.DiskError());
    }
    return isFull ? 0 : CAPACITY_BYTES;
  }

  void requireSpace() throws IOException {
    if (freeBytes() == 0) {
      throw Errno.ENOSPC.exception();
    }
  }

  /** Returns the inode at a path, or throws why there is none. */
  Inode get(String path) throws IOException {
    return resolve(path).existing();
  }

  Optional<Inode> find(String path) {
    try {
      return Optional.ofNullable(resolve(path).inode());
    } catch (IOException e) {
      return Optional.empty();
    }
  }

  /**
   * Like {@link #get}, for a call that only reads attributes: it also sees devices and real files.
   */
  Inode stat(String path) throws IOException {
    passIfReal(path);
    return CharacterDevice.open(kernel, path).isPresent() ? Inode.device() : get(path);
  }

  /** Checks access as for root, who may do everything but run a file that nobody may run. */
  void access(String path, int mode) throws IOException {
    Inode inode = (mode & W_OK) != 0 && isReal(path) ? get(path) : stat(path);
    if ((mode & X_OK) != 0 && !inode.isDirectory() && (inode.mode() & 0111) == 0) {
      throw Errno.EACCES.exception();
    }
  }

  boolean exists(String path) {
    return isReal(path)
        ? RealMachineAccess.call(() -> new File(path).exists())
        : find(path).isPresent();
  }

  private boolean isInTree(String path) {
    Optional<Inode> inode = Optional.of(tree.root());
    for (String name : PathNames.split(path)) {
      inode = inode.map(parent -> parent.child(name));
    }
    return inode.isPresent();
  }

  boolean isReal(String path) {
    for (String each = PathNames.canonical(path);
        !each.isEmpty();
        each = each.substring(0, each.lastIndexOf('/'))) {
      if (realRoots.contains(each)) {
        return !isInTree(path);
      }
    }
    return false;
  }

  /** Lets a call that only reads see the JDK and the class path. */
  private void passIfReal(String path) {
    if (isReal(path)) {
      throw new RunOriginalMethodException();
    }
  }

  private Entry resolve(String path) throws IOException {
    Deque<Entry> above = new ArrayDeque<>();
    Entry entry = new Entry(0, "", tree.root());
    for (String name : path.split("/", -1)) {
      Inode directory = directory(entry.existing());
      if (UnixNativeCallHelpers.bytes(name).length > NAME_MAX || path.length() >= PATH_MAX) {
        throw Errno.ENAMETOOLONG.exception();
      }
      if (name.equals("..")) {
        entry = above.isEmpty() ? entry : above.pop();
      } else if (!name.isEmpty() && !name.equals(".")) {
        above.push(entry);
        entry = new Entry(directory.number(), name, directory.child(name));
      }
      if (entry.inode() == null && isReal(path)) {
        throw Errno.EROFS.exception();
      }
    }
    return entry;
  }

  private static Inode directory(Inode inode) throws IOException {
    if (!inode.isDirectory()) {
      throw Errno.ENOTDIR.exception();
    }
    return inode;
  }

  private Entry vacant(String path) throws IOException {
    if (exists(path)) {
      throw Errno.EEXIST.exception();
    }
    Entry entry = resolve(path);
    requireSpace();
    return entry;
  }

  /** Lists a directory in alphabetical order, even a real one. */
  List<String> list(String path) throws IOException {
    if (isReal(path)) {
      return RealMachineAccess.call(() -> Optional.ofNullable(new File(path).list()))
          .map(names -> Stream.of(names).sorted().toList())
          .orElseThrow(Errno.ENOENT::exception);
    }
    return directory(get(path)).names();
  }

  /** Returns a new file descriptor. */
  int open(String path, int flags, int mode) throws IOException {
    Optional<FileDescriptorTarget> device = CharacterDevice.open(kernel, path);
    if (device.isPresent()) {
      return kernel.descriptors().add(device.get());
    }
    boolean changes = (flags & (O_WRONLY | O_RDWR | O_CREAT | O_TRUNC)) != 0;
    if (!changes) {
      passIfReal(path);
    }
    Optional<Inode> created = Optional.empty();
    if ((flags & O_CREAT) != 0) {
      created =
          (flags & O_EXCL) != 0
              ? Optional.of(create(path, Inode.REGULAR | mode))
              : createIfAbsent(path, Inode.REGULAR | mode);
    }
    Inode inode = created.isPresent() ? created.get() : get(path);
    if (changes && inode.isDirectory()) {
      throw Errno.EISDIR.exception();
    }
    OpenFile file = new OpenFile(kernel, this, inode, flags);
    if ((flags & O_TRUNC) != 0 && created.isEmpty() && file.size() > 0) {
      file.truncate(0);
    }
    return kernel.descriptors().add(file);
  }

  Inode create(String path, int mode) throws IOException {
    kernel.callSites().before(Call.CREATE);
    return add(path, mode);
  }

  /** Returns the new inode, or nothing if the path exists. */
  Optional<Inode> createIfAbsent(String path, int mode) throws IOException {
    if (exists(path)) {
      return Optional.empty();
    }
    kernel.callSites().before(Call.CREATE);
    // Another thread may have created it during a stall.
    return exists(path) ? Optional.empty() : Optional.of(add(path, mode));
  }

  private Inode add(String path, int mode) throws IOException {
    Entry entry = vacant(path);
    change(
        new FileChange.Create(
            entry.parent(), entry.name(), tree.nextNumber(), mode & ~UMASK, now()));
    Inode inode = get(path);
    kernel.callSites().after(Call.CREATE);
    return inode;
  }

  void link(String existing, String path) throws IOException {
    Inode inode = get(existing);
    Entry entry = vacant(path);
    if (inode.isDirectory()) {
      throw Errno.EPERM.exception();
    }
    change(new FileChange.Link(entry.parent(), entry.name(), inode.number(), now()));
  }

  void remove(String path, boolean isDirectory) throws IOException {
    kernel.callSites().before(Call.DELETE);
    Entry entry = resolve(path);
    requireRemovable(entry.existing(), isDirectory);
    change(new FileChange.Unlink(entry.parent(), entry.name(), now()));
    kernel.callSites().after(Call.DELETE);
  }

  private void requireRemovable(Inode inode, boolean isDirectory) throws IOException {
    if (inode.isDirectory() != isDirectory) {
      throw (isDirectory ? Errno.ENOTDIR : Errno.EISDIR).exception();
    }
    if (inode.equals(tree.root())) {
      throw Errno.EBUSY.exception();
    }
    if (!inode.names().isEmpty()) {
      throw Errno.ENOTEMPTY.exception();
    }
  }

  void rename(String from, String to) throws IOException {
    kernel.callSites().before(Call.RENAME);
    Entry source = resolve(from);
    Entry target = resolve(to);
    Inode moved = source.existing();
    if (moved.equals(target.inode())) {
      return;
    }
    if (Collections.indexOfSubList(PathNames.split(to), PathNames.split(from)) == 0) {
      throw Errno.EINVAL.exception();
    }
    if (Collections.indexOfSubList(PathNames.split(from), PathNames.split(to)) == 0) {
      throw Errno.ENOTEMPTY.exception();
    }
    if (target.inode() != null) {
      requireRemovable(target.existing(), moved.isDirectory());
    }
    change(
        new FileChange.Rename(
            source.parent(), source.name(), target.parent(), target.name(), now()));
    kernel.callSites().after(Call.RENAME);
  }

  void setPermissions(Inode inode, int permissions) {
    change(
        new FileChange.SetAttributes(
            inode.number(),
            (inode.mode() & ~PERMISSIONS) | (permissions & PERMISSIONS),
            inode.modifiedNanos()));
  }

  void setModified(Inode inode, long epochNanos) {
    change(new FileChange.SetAttributes(inode.number(), inode.mode(), epochNanos));
  }

  private void change(FileChange.Metadata change) {
    tree.apply(change);
    kernel.emit(new ProcessOutputAction.Change(change));
  }

  private long now() {
    return kernel.timers().epochNanos();
  }

  public void synced(ProcessInputEvent.Synced result) {
    cache.synced(result);
  }

  /** Reports what threads have stored in mapped files during an event. */
  public void flush() {
    cache.collectStores();
  }

  /** Frees the native memory of a process that has ended. */
  public void release() {
    cache.unmapAll();
  }

  /** Returns an open file, or throws {@link RunOriginalMethodException} for a real one. */
  OpenFile file(FileDescriptor fd) throws IOException {
    return file(JdkInternals.number(fd));
  }

  OpenFile file(int fd) throws IOException {
    if (kernel.descriptors().get(fd) instanceof OpenFile file) {
      return file;
    }
    throw Errno.EINVAL.exception();
  }

  boolean isFile(FileDescriptor fd) {
    return kernel.descriptors().get(fd) instanceof OpenFile;
  }
}
