package dev.faultline.family.services.importer;

import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.TextFileDecoder;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.charset.CharacterCodingException;
import java.nio.file.Files;
import java.nio.file.LinkOption;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Pattern;
import java.util.stream.Stream;

/** Reads the Kubernetes objects in files, folders and standard input. */
final class ManifestFiles {

  private static final int MAX_MEBIBYTES = 16;
  private static final Pattern HELM =
      Pattern.compile("\\{\\{-?\\s*+(\\.Values|\\.Release|\\.Chart|include )");

  private final Map<String, KubernetesManifest> objects = new LinkedHashMap<>();
  private final List<String> ignored;

  private int remainingBytes = MAX_MEBIBYTES << 20;

  private ManifestFiles(List<String> ignored) {
    this.ignored = ignored;
  }

  /** Reads the sources, and adds the documents that are not objects to {@code ignored}. */
  static List<KubernetesManifest> read(
      List<String> sources, InputStream in, List<String> ignored, List<String> warnings)
      throws IOException {
    ManifestFiles files = new ManifestFiles(ignored);
    for (String source : sources) {
      if (source.equals("-")) {
        files.parse("standard input", in);
        continue;
      }
      for (Path file : filesOf(Path.of(source))) {
        if (String.valueOf(file.getFileName()).matches("kustomization\\.ya?ml")) {
          warnings.add(
              file + ": this kustomization is not applied; import the output of kubectl kustomize");
          continue;
        }
        try (InputStream bytes = Files.newInputStream(file)) {
          files.parse(file.toString(), bytes);
        }
      }
    }
    return List.copyOf(files.objects.values());
  }

  private static List<Path> filesOf(Path source) throws IOException {
    if (!Files.exists(source)) {
      throw new InputException(Place.whole(source.toString()), "there is no such file or folder");
    }
    if (!Files.isDirectory(source)) {
      return List.of(source);
    }
    List<Path> files = new ArrayList<>();
    try (Stream<Path> entries = Files.list(source)) {
      for (Path entry : entries.sorted().toList()) {
        String name = String.valueOf(entry.getFileName());
        if (!name.startsWith(".")
            && (Files.isDirectory(entry, LinkOption.NOFOLLOW_LINKS)
                || (Files.isRegularFile(entry) && name.matches(".*\\.(ya?ml|json)")))) {
          files.addAll(filesOf(entry));
        }
      }
    }
    return files;
  }

  private void parse(String file, InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(remainingBytes + 1);
    remainingBytes -= bytes.length;
    if (remainingBytes < 0) {
      throw new InputException(
          Place.whole(file),
          "the manifests exceed the limit of " + MAX_MEBIBYTES + " MiB; import fewer of them");
    }
    String text;
    try {
      text = TextFileDecoder.decode(bytes);
    } catch (CharacterCodingException e) {
      throw new InputException(Place.whole(file), "expected text in UTF-8");
    }
    documents(file, text).forEach(document -> add(document, ""));
  }

  /** Rendered ConfigMaps can hold templates too, so braces count only where the YAML is broken. */
  private static List<Tree> documents(String file, String text) {
    try {
      return YamlReader.documents(file, text);
    } catch (InputException notYaml) {
      List<String> lines = text.lines().limit(notYaml.place().line() + 1L).toList();
      for (int line = Math.max(0, lines.size() - 3); line < lines.size(); line++) {
        int column = lines.get(line).indexOf("{{");
        if (column >= 0) {
          throw templated(new Place(file, line + 1, column + 1));
        }
      }
      // An error of the parser can quote a password, such as an unquoted one that starts with *.
      throw notYaml.mayQuoteInput()
          ? new InputException(
              notYaml.place(),
              "not YAML; check the quotes, brackets and indentation up to here, and quote a value that starts with a symbol")
          : notYaml;
    }
  }

  /** The items of a list such as DeploymentList leave out their kind, which is {@code implied}. */
  private void add(Tree document, String implied) {
    ManifestField root = ManifestField.of(document);
    if (!root.isPresent() || (document instanceof Tree.Scalar scalar && scalar.text().isEmpty())) {
      return;
    }
    if (!(document instanceof Tree.Mapping mapping)
        || (implied.isEmpty() && !root.get("kind").isPresent())) {
      ignored.add(document.place() + ": not a Kubernetes object");
      return;
    }
    String kind = root.get("kind").isPresent() ? root.get("kind").text() : implied;
    if (kind.endsWith("List")
        && mapping.find("items").map(Tree.Entry::value).orElse(null)
            instanceof Tree.Sequence list) {
      list.items().forEach(item -> add(item, kind.replaceFirst("List$", "")));
      return;
    }
    if (root.get("metadata", "annotations", "helm.sh/hook")
        .freeText()
        .matches("test(-success|-failure)?")) {
      return; // Only helm test creates it.
    }
    // Knative has a kind Service that is not the one of Kubernetes.
    boolean isKnative = root.get("apiVersion").text().contains("knative");
    KubernetesManifest object =
        new KubernetesManifest(
            isKnative ? "Knative " + kind : kind,
            root.get("metadata", "namespace").text(),
            root.get("metadata", "name").text(),
            root);
    KubernetesManifest earlier = objects.put(object.toString(), object);
    if (earlier != null && KubernetesWorkloadImporter.IMPORTED.contains(object.kind())) {
      throw root.invalid(
          object
              + " is given twice, first at "
              + earlier.root().place()
              + "; render overlays first, with kubectl kustomize");
    }
  }

  /** Refuses a value that may hold any text if that text is from a Helm template. */
  static String requireRendered(ManifestField field) {
    if (HELM.matcher(field.freeText()).find()) {
      throw templated(field.place());
    }
    return field.freeText();
  }

  static InputException templated(Place place) {
    return new InputException(
        place, "this manifest is still a template; render it first, such as with helm template");
  }
}
