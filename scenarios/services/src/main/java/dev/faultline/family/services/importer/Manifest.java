package dev.faultline.family.services.importer;

import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * A Kubernetes object.
 *
 * @param namespace empty if it is chosen when the object is applied
 */
record Manifest(String kind, String namespace, String name, Field root) {

  Field spec() {
    return root.get("spec");
  }

  Field pod() {
    return root.get("spec", "template", "spec");
  }

  Map<String, String> podLabels() {
    return root.get("spec", "template", "metadata", "labels").texts();
  }

  Map<String, String> annotations() {
    return root.get("metadata", "annotations").texts();
  }

  Map<String, String> podAnnotations() {
    return root.get("spec", "template", "metadata", "annotations").texts();
  }

  /**
   * Returns the containers that run as long as the pod: with those init containers that restart.
   */
  List<Field> containers() {
    return Stream.concat(
            pod().get("containers").items().stream(),
            pod().get("initContainers").items().stream().filter(Manifest::isSidecar))
        .toList();
  }

  static boolean isSidecar(Field initContainer) {
    return initContainer.get("restartPolicy").text().equals("Always");
  }

  /** Returns whether it can be in a namespace. Charts often name it in only some objects. */
  boolean isIn(String other) {
    return namespace.isEmpty() || other.isEmpty() || namespace.equals(other);
  }

  /** Returns whether a label selector matches the pods of this workload. */
  boolean isSelectedBy(Field selector) {
    Map<String, String> labels = podLabels();
    selector.use();
    return selector.isPresent()
        && labels.entrySet().containsAll(selector.get("matchLabels").texts().entrySet())
        && selector.get("matchExpressions").items().stream()
            .allMatch(expression -> matches(expression, labels));
  }

  private static boolean matches(Field expression, Map<String, String> labels) {
    String label = labels.get(expression.get("key").text());
    boolean isListed =
        expression.get("values").items().stream().anyMatch(value -> value.text().equals(label));
    return switch (expression
        .get("operator")
        .oneOf("In", "NotIn", "Exists", "DoesNotExist")
        .orElse("In")) {
      case "In" -> isListed;
      case "NotIn" -> !isListed;
      case "Exists" -> label != null;
      default -> label == null;
    };
  }

  @Override
  public String toString() {
    return kind + " " + (namespace.isEmpty() ? "" : namespace + "/") + name;
  }
}
