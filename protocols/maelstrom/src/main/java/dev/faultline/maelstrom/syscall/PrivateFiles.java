package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.ErrnoException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.concurrent.ConcurrentHashMap;
import org.jspecify.annotations.Nullable;

/**
 * The changes that one incarnation of a node has made to the file system. Its files are in a
 * temporary folder, under their absolute paths, and hide the real files of those names, which are
 * never changed.
 */
public final class PrivateFiles implements AutoCloseable {
  /** The folders of the nodes that are still running when the JVM exits are deleted then. */
  private static final Set<Path> FOLDERS = ConcurrentHashMap.newKeySet();

  static {
    Runtime.getRuntime()
        .addShutdownHook(new Thread(() -> FOLDERS.forEach(PrivateFiles::delete), "node-files"));
  }

  /** The real files that the node has deleted or renamed. */
  private final Set<Path> removed = new HashSet<>();

  private @Nullable Path root;

  /** Returns the file that the node reads under a name. */
  Path forReading(Path name) {
    if (root == null) {
      return name;
    }
    Path copy = copyOf(name);
    boolean hidesReal = Files.isDirectory(copy) ? !Files.isDirectory(name) : Files.exists(copy);
    return hidesReal || removed.contains(name) ? copy : name;
  }

  /**
   * Returns the private file with a name. Its folder exists if the node sees one of that name.
   *
   * @param keepsContent whether a real file of that name is copied, or replaced by an empty one
   */
  Path forWriting(Path name, boolean keepsContent) {
    try {
      createRoot();
      Path copy = copyOf(name);
      Path folder = name.getParent();
      if (folder != null && Files.isDirectory(folder)) {
        Files.createDirectories(copyOf(folder));
      }
      if (!Files.exists(copy) && !removed.contains(name)) {
        copyUp(name, copy, keepsContent);
      }
      return copy;
    } catch (AccessDeniedException e) {
      throw new ErrnoException(Errno.EACCES);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the private file that the node deletes or renames. A real folder is read-only. */
  Path forRemoval(Path name, boolean keepsContent) {
    if (Files.isDirectory(name)) {
      throw new ErrnoException(Errno.EROFS);
    }
    Path copy = forWriting(name, keepsContent);
    removed.add(name);
    return copy;
  }

  /** Returns the sorted names in a folder, as the node sees it. */
  List<String> list(Path name) {
    Set<String> names = new TreeSet<>(entries(name));
    names.removeIf(entry -> removed.contains(name.resolve(entry)));
    if (root != null) {
      names.addAll(entries(copyOf(name)));
    }
    return List.copyOf(names);
  }

  /** Returns the name under which the node knows a file. */
  Path nameOf(Path file) {
    return root != null && file.startsWith(root)
        ? file.resolve("/").resolve(root.relativize(file))
        : file;
  }

  boolean isEmpty() {
    return root == null;
  }

  private static List<String> entries(Path folder) {
    String[] names = folder.toFile().list();
    return names == null ? List.of() : List.of(names);
  }

  private static void copyUp(Path name, Path copy, boolean keepsContent) throws IOException {
    if (Files.isDirectory(name)) {
      Files.createDirectory(copy);
    } else if (Files.isRegularFile(name)) {
      try (InputStream content =
          keepsContent ? Files.newInputStream(name) : InputStream.nullInputStream()) {
        Files.copy(content, copy);
      }
    }
  }

  private Path copyOf(Path name) {
    return Objects.requireNonNull(root).resolve(name.resolve("/").relativize(name));
  }

  private void createRoot() throws IOException {
    if (root == null) {
      root = Files.createTempDirectory("faultline-node-").toRealPath();
      FOLDERS.add(root);
    }
  }

  @Override
  public void close() {
    if (root != null) {
      delete(root);
      FOLDERS.remove(root);
    }
  }

  /** Deletes what it can; a file that is left in the temporary folder does no harm. */
  private static void delete(Path file) {
    entries(file).forEach(entry -> delete(file.resolve(entry)));
    file.toFile().delete();
  }
}
