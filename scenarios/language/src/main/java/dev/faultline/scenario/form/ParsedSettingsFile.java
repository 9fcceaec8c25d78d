package dev.faultline.scenario.form;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.TextFileDecoder;
import dev.faultline.scenario.tree.Tree.Kind;
import dev.faultline.scenario.tree.Tree.Scalar;
import dev.faultline.values.SettingsFile;
import dev.faultline.values.SettingsNode;
import dev.faultline.values.SettingsNode.Position;
import java.io.IOException;
import java.nio.file.AccessDeniedException;
import java.nio.file.Files;
import java.nio.file.InvalidPathException;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * A settings file on the disk.
 *
 * @param reference the value of the scenario that names it, or names the file that led to it
 */
record ParsedSettingsFile(Value reference, Path path, List<SettingsNode> documents, boolean isYaml)
    implements SettingsFile {
  private static final int MAX_BYTES = 1 << 20;
  private static final int MAX_KEYS = 5_000;
  private static final int MAX_PATH_LENGTH = 1_000;

  /** Reads the file that a value names. */
  static ParsedSettingsFile read(Value reference, Path folder) {
    if (!(reference.tree() instanceof Scalar scalar) || scalar.kind() != Kind.TEXT) {
      throw reference.expected("the name of a properties file or of a YAML file");
    }
    String name = scalar.text();
    try {
      Path path = reference.namesFile(folder.resolve(name));
      if (!Files.isRegularFile(path)) {
        throw reference.error("there is no file '" + name + "' relative to the scenario file");
      }
      return read(reference, path, name);
    } catch (InvalidPathException e) {
      throw reference.error("'" + name + "' is not the name of a file");
    }
  }

  private static ParsedSettingsFile read(Value reference, Path path, String name) {
    String text = text(reference, path, name);
    Optional<List<SettingsNode>> yaml = YamlSettingsFile.documents(path.toString(), text);
    List<SettingsNode> documents =
        yaml.orElseGet(() -> PropertiesFile.documents(path.toString(), text));
    countKeys(documents, 0, 0);
    return new ParsedSettingsFile(reference, path, documents, yaml.isPresent());
  }

  /** Enforces the limits, and returns the number of keys with a value so far. */
  private static int countKeys(List<SettingsNode> nodes, int parentLength, int before) {
    int count = before;
    for (SettingsNode node : nodes) {
      int length = parentLength + node.key().length() + 1;
      count = node.children().isEmpty() ? count + 1 : countKeys(node.children(), length, count);
      if (count > MAX_KEYS) {
        throw new InputException(
            place(node.position()), "expected at most " + MAX_KEYS + " keys, got more");
      }
      if (length > MAX_PATH_LENGTH && !node.children().isEmpty()) {
        throw new InputException(
            place(node.position()),
            "expected a nested key of at most " + MAX_PATH_LENGTH + " characters, got more");
      }
    }
    return count;
  }

  private static String text(Value reference, Path path, String name) {
    try {
      if (Files.size(path) > MAX_BYTES) {
        throw reference.error("'" + name + "' is larger than 1 MiB");
      }
      // YAML allows the usual replacement character, so a comment may be in another encoding.
      String text =
          TextFileDecoder.decode(Files.readAllBytes(path))
              .replace(TextFileDecoder.UNDECODABLE, '\uFFFD');
      if (text.indexOf(0) >= 0) {
        throw reference.error("expected a properties file, got binary data in '" + name + "'");
      }
      return text;
    } catch (AccessDeniedException e) {
      throw reference.error("'" + name + "' cannot be read: access denied");
    } catch (IOException e) {
      throw reference.error("'" + name + "' cannot be read: " + e.getMessage());
    }
  }

  static Place place(Position position) {
    return new Place(position.file(), position.line(), position.column());
  }

  @Override
  public String name() {
    return path.getFileName().toString();
  }

  @Override
  public Optional<SettingsFile> sibling(String other) {
    try {
      return Optional.of(reference.namesFile(path.resolveSibling(other)))
          .filter(Files::isRegularFile)
          .map(found -> read(reference, found, other));
    } catch (InvalidPathException e) {
      return Optional.empty();
    }
  }

  @Override
  public List<String> siblingNames(String prefix) {
    try (Stream<Path> files = Files.list(path.toAbsolutePath().resolveSibling("."))) {
      return files
          .map(file -> file.getFileName().toString())
          .filter(name -> name.startsWith(prefix))
          .sorted()
          .toList();
    } catch (IOException e) {
      throw reference.error("the folder of '" + name() + "' cannot be listed");
    }
  }
}
