package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.Tree;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import tools.jackson.databind.node.ObjectNode;

/**
 * Codec for a file or folder that a run reads from the user's machine; it may end in {@code *}.
 *
 * <p>A relative path is looked up beside the scenario, in the working directory, and then in the
 * folders above the scenario. It is written relative to the working directory, so a stored run
 * works in another checkout and from another folder.
 *
 * @param isInput whether a run depends on all that the path contains, unlike a working directory
 */
record PathCodec(Path folder, boolean isInput) implements Codec<Path> {

  PathCodec(Path folder) {
    this(folder, true);
  }

  @Override
  public String what() {
    return "the path of a file or folder";
  }

  @Override
  public Path read(Value value) {
    String text = value.scalar(this, Tree.Kind.TEXT, Tree.Kind.NUMBER);
    if (text.isBlank() || text.indexOf(0) >= 0) {
      throw value.expected(what());
    }
    Path path = value.checked(() -> Path.of(text));
    Path own = folder.toAbsolutePath().normalize();
    List<Path> bases = new ArrayList<>(List.of(own, workingDirectory()));
    for (Path above = own.getParent();
        above != null && above.getNameCount() > 0;
        above = above.getParent()) {
      bases.add(above);
    }
    return bases.stream()
        .map(base -> base.resolve(path).normalize())
        .map(each -> isInput ? value.namesFile(each) : each)
        .filter(each -> Files.exists(withoutWildcard(each)))
        .findFirst()
        .orElse(own.resolve(path).normalize());
  }

  @Override
  public Tree write(Path path) {
    Path here = workingDirectory();
    boolean isBelow = path.startsWith(here) && !withoutWildcard(path).equals(here);
    return Tree.text((isBelow ? here.relativize(path) : path).toString());
  }

  private static Path withoutWildcard(Path path) {
    return path.toString().endsWith("/*") ? path.resolveSibling("") : path;
  }

  private static Path workingDirectory() {
    return Path.of("").toAbsolutePath();
  }

  @Override
  public ObjectNode schema(Schemas schemas) {
    return schemas.object().put("type", "string");
  }
}
