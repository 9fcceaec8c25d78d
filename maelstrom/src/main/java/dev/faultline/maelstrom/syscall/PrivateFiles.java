package dev.faultline.maelstrom.syscall;

import dev.faultline.maelstrom.linux.Errno;
import dev.faultline.maelstrom.linux.ErrnoException;
import java.io.IOException;
import java.io.InputStream;
import java.io.UncheckedIOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.Comparator;
import java.util.Optional;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * The files that one incarnation of a node has written. They are in a temporary folder, under their
 * absolute paths, and hide the real files of those names, which are never changed.
 */
public final class PrivateFiles implements AutoCloseable {
  private @Nullable Path root;

  /** Returns the file that the node reads under a name. */
  Path forReading(Path name) {
    return existingCopy(name)
        .filter(copy -> !Files.isDirectory(copy) || !Files.isDirectory(name))
        .orElse(name);
  }

  /**
   * Returns the private file with a name. Its folder exists if the node sees one of that name.
   *
   * @param keepsContent whether a real file of that name is copied, or replaced by an empty one
   */
  Path forWriting(Path name, boolean keepsContent) {
    try {
      Path copy = copyOf(name, root());
      Path folder = name.getParent();
      if (folder != null && Files.isDirectory(folder)) {
        Files.createDirectories(copyOf(folder, root()));
      }
      if (!Files.exists(copy)) {
        if (Files.isDirectory(name)) {
          Files.createDirectory(copy);
        } else if (Files.isRegularFile(name)) {
          copyUp(name, copy, keepsContent);
        }
      }
      return copy;
    } catch (AccessDeniedException e) {
      throw new ErrnoException(Errno.EACCES);
    } catch (IOException e) {
      throw new UncheckedIOException(e);
    }
  }

  /** Returns the private file that the node deletes or renames. A real file is read-only. */
  Path forRemoval(Path name) {
    Path file = forReading(name);
    if (file.equals(name)) {
      boolean exists = Files.exists(name, LinkOption.NOFOLLOW_LINKS);
      throw new ErrnoException(exists ? Errno.EROFS : Errno.ENOENT);
    }
    return file;
  }

  /** Returns the name under which the node knows a file. */
  Path nameOf(Path file) {
    return root != null && file.startsWith(root)
        ? root.getRoot().resolve(root.relativize(file))
        : file;
  }

  boolean isEmpty() {
    return root == null;
  }

  private static void copyUp(Path name, Path copy, boolean keepsContent) throws IOException {
    try (InputStream content =
        keepsContent ? Files.newInputStream(name) : InputStream.nullInputStream()) {
      Files.copy(content, copy);
    }
  }

  private Optional<Path> existingCopy(Path name) {
    return Optional.ofNullable(root).map(folder -> copyOf(name, folder)).filter(Files::exists);
  }

  private static Path copyOf(Path name, Path folder) {
    return folder.resolve(name.getRoot().relativize(name));
  }

  private Path root() throws IOException {
    if (root == null) {
      root = Files.createTempDirectory("faultline-node-").toRealPath();
    }
    return root;
  }

  @Override
  public void close() {
    if (root != null) {
      try (Stream<Path> files = Files.walk(root)) {
        for (Path file : files.sorted(Comparator.reverseOrder()).toList()) {
          Files.delete(file);
        }
      } catch (IOException e) {
        throw new UncheckedIOException(e);
      }
      root = null;
    }
  }
}
