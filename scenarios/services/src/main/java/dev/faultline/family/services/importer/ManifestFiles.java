package dev.faultline.family.services.importer;

import static dev.faultline.family.services.importer.ImportDiagnostics.SUSPICIOUS_INPUT;

import dev.faultline.diagnostic.Diagnostic;
import dev.faultline.family.services.importer.accounting.InputLedger;
import dev.faultline.family.services.importer.accounting.ItemKind;
import dev.faultline.scenario.tree.InputException;
import dev.faultline.scenario.tree.Place;
import dev.faultline.scenario.tree.TextFileDecoder;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.scenario.tree.YamlReader;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Reads the Kubernetes objects in files, folders and standard input. */
final class ManifestFiles {

  private static final int MAX_MEBIBYTES = 16;
  private static final Pattern HELM =
      Pattern.compile("\\{\\{-?\\s*+(\\.Values|\\.Release|\\.Chart|include )");

  /** A source with the namespace that {@code kubectl apply -n} would give it. */
  private static final Pattern NAMESPACED = Pattern.compile("([a-z0-9][a-z0-9-]*)=(.+)");

  private static final Pattern REPEATED_KEY =
      Pattern.compile("is given twice, first in line [0-9]+$");

  /** The API groups of kinds that App Mesh, Gloo or OpenKruise also have, with other fields. */
  private static final Map<String, String> GROUPS =
      Map.of("VirtualService", "networking.istio.io", "Rollout", "argoproj.io");

  private final Map<String, KubernetesManifest> objects = new LinkedHashMap<>();
  private final InputLedger ledger;
  private final List<Diagnostic> warnings;

  private String defaultNamespace = "";
  private int remainingBytes = MAX_MEBIBYTES << 20;

  private ManifestFiles(InputLedger ledger, List<Diagnostic> warnings) {
    this.ledger = ledger;
    this.warnings = warnings;
  }

  /** Reads the sources, and adds the files of folders that it does not read to {@code ignored}. */
  static ManifestObjects read(
      List<String> sources,
      InputStream in,
      InputLedger ledger,
      List<String> ignored,
      List<Diagnostic> warnings)
      throws IOException {
    ManifestFiles files = new ManifestFiles(ledger, warnings);
    InputFiles finder = new InputFiles(".yaml", ".yml", ".json");
    for (String argument : sources) {
      Matcher named = NAMESPACED.matcher(argument);
      boolean hasNamespace = named.matches() && !Files.exists(Path.of(argument));
      String source = hasNamespace ? named.group(2) : argument;
      files.defaultNamespace = hasNamespace ? named.group(1) : "";
      if (source.equals("-")) {
        files.parse("standard input", in);
        continue;
      }
      for (Path file : finder.of(Path.of(source))) {
        if (String.valueOf(file.getFileName()).matches("kustomization\\.ya?ml")) {
          warnings.add(
              SUSPICIOUS_INPUT.of(
                  file
                      + ": this kustomization is not applied; import the output of kubectl kustomize"));
          files.leaveOut(
              file.toString(), Place.whole(file.toString()), "a kustomization is not applied");
          continue;
        }
        try (InputStream bytes = Files.newInputStream(file)) {
          files.parse(file.toString(), bytes);
        }
      }
    }
    finder.skipped().ifPresent(ignored::add);
    return new ManifestObjects(List.copyOf(files.objects.values()), ledger);
  }

  private void leaveOut(String name, Place place, String reason) {
    ledger.add(ItemKind.OBJECT, name, place).leftOut(reason);
  }

  private void parse(String file, InputStream in) throws IOException {
    byte[] bytes = in.readNBytes(remainingBytes + 1);
    remainingBytes -= bytes.length;
    if (remainingBytes < 0) {
      throw new InputException(
          Place.whole(file),
          "the manifests exceed the limit of " + MAX_MEBIBYTES + " MiB; import fewer of them");
    }
    String text = TextFileDecoder.decode(bytes);
    if (text.indexOf(TextFileDecoder.UNDECODABLE) >= 0) {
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
      if (REPEATED_KEY.matcher(notYaml.problem()).find()) {
        throw new InputException(
            notYaml.place(),
            notYaml.problem()
                + "; kubectl apply keeps only the last, or refuses the file, so remove the first or merge the two");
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
    if (document instanceof Tree.Sequence list) {
      list.items().forEach(item -> add(item, implied));
      return;
    }
    if (!(document instanceof Tree.Mapping mapping)
        || (implied.isEmpty() && !root.get("kind").isPresent())) {
      leaveOut(
          "the document at " + document.place(), document.place(), "it is not a Kubernetes object");
      return;
    }
    String kind = root.get("kind").isPresent() ? root.get("kind").text() : implied;
    if (kind.endsWith("List")
        && mapping.find("items").map(Tree.Entry::value).orElse(null)
            instanceof Tree.Sequence list) {
      list.items().forEach(item -> add(item, kind.replaceFirst("List$", "")));
      return;
    }
    String qualified = qualified(kind, root.get("apiVersion").text());
    KubernetesManifest object =
        new KubernetesManifest(
            qualified,
            namespaceOf(qualified, root),
            root.get("metadata", "name").text(),
            root,
            templateOf(qualified, root));
    if (root.get("metadata", "annotations", "helm.sh/hook")
        .freeText()
        .matches("test(-success|-failure)?")) {
      leaveOut(object.toString(), root.place(), "only helm test creates it");
    } else {
      add(object);
    }
  }

  private String namespaceOf(String kind, ManifestField root) {
    String stated = root.get("metadata", "namespace").text();
    return stated.isEmpty() && !kind.equals("Namespace") ? defaultNamespace : stated;
  }

  /** Prefixes a kind that only shares its name with one that is imported. */
  private static String qualified(String kind, String apiVersion) {
    if (apiVersion.contains("knative")) {
      return "Knative " + kind;
    }
    String group = apiVersion.replaceFirst("/?[^/]*$", "");
    return group.isEmpty() || group.equals(GROUPS.getOrDefault(kind, group))
        ? kind
        : group + " " + kind;
  }

  /** In other kinds, spec need not be a mapping. */
  private static ManifestField templateOf(String kind, ManifestField root) {
    return KubernetesManifest.WORKLOADS.contains(kind) ? root.get("spec", "template") : root;
  }

  private void add(KubernetesManifest object) {
    ManifestField root = object.root();
    // Objects with generateName have no name, and never replace each other.
    String identity = object.name().isEmpty() ? "#" + objects.size() : object.toString();
    KubernetesManifest earlier = objects.put(identity, object);
    if (earlier == null) {
      return;
    }
    Place first = earlier.root().place();
    if (earlier.root().hasSameContentAs(root)) {
      leaveOut(earlier.toString(), first, "it is repeated at " + root.place());
      return;
    }
    String reason = "the one at " + root.place() + " replaces it, as with kubectl apply";
    leaveOut(earlier.toString(), first, reason);
    warnings.add(
        SUSPICIOUS_INPUT.of(
            first
                + ": "
                + earlier
                + " is left out: "
                + reason
                + (object.isWorkload() ? alternatives(object) : "")));
  }

  /** Two workloads of one name are often a base and its overlay, or are for two namespaces. */
  private static String alternatives(KubernetesManifest workload) {
    return "; if that is a patch, import the output of kubectl kustomize"
        + (workload.namespace().isEmpty()
            ? "; to keep both, give each file its namespace, as NAMESPACE=PATH"
            : "");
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
