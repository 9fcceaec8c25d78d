package dev.faultline.bisect;

import java.io.File;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/**
 * A temporary Git worktree. Revisions are built and run in it, so the user's checkout is untouched
 * and need not be clean. Closing it removes it.
 */
public final class WorkTree implements AutoCloseable {
  private final Git main;
  private final Path temporary;
  private final Git tree;

  private WorkTree(Git main, Path temporary, Git tree) {
    this.main = main;
    this.temporary = temporary;
    this.tree = tree;
  }

  public static WorkTree of(Git main, String commit) throws IOException {
    Path temporary = Files.createTempDirectory("faultline-bisect-").toRealPath();
    Path folder = temporary.resolve("tree");
    main.require("worktree", "add", "--quiet", "--detach", folder.toString(), commit);
    return new WorkTree(main, temporary, new Git(folder));
  }

  Git git() {
    return tree;
  }

  void checkOut(String commit) throws IOException {
    tree.require("checkout", "--quiet", "--force", "--detach", commit);
  }

  /** Maps a path in the user's checkout to this worktree; other paths are returned unchanged. */
  public Path counterpart(Path place) {
    return place.startsWith(main.folder())
        ? tree.folder().resolve(main.folder().relativize(place).normalize())
        : place;
  }

  /** Applies {@link #counterpart} to each class path entry, resolved against {@code here}. */
  public String counterparts(Path here, String classPath) {
    return parts(classPath)
        .map(part -> counterpart(here.resolve(part).normalize()).toString())
        .collect(Collectors.joining(File.pathSeparator));
  }

  /** Returns whether any entry of a class path is inside this worktree. */
  public boolean holdsPartOf(String classPath) {
    return parts(classPath).anyMatch(part -> Path.of(part).startsWith(tree.folder()));
  }

  private static Stream<String> parts(String classPath) {
    return Arrays.stream(classPath.split(File.pathSeparator, -1));
  }

  @Override
  public void close() {
    try {
      main.run("worktree", "remove", "--force", "--force", tree.folder().toString());
      Files.deleteIfExists(temporary);
    } catch (IOException e) {
      // The folder is temporary: the system removes it eventually, and git then prunes it.
    }
  }
}
