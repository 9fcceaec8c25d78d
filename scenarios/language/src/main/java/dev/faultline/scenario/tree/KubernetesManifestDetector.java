package dev.faultline.scenario.tree;

/** Recognizes a Kubernetes manifest that was given in place of a scenario. */
public final class KubernetesManifestDetector {

  public static final String ADVICE =
      "convert Kubernetes manifests with faultline import kubernetes";

  private KubernetesManifestDetector() {}

  public static boolean isOne(Tree document) {
    return document instanceof Tree.Mapping keys
        && keys.find("apiVersion").isPresent()
        && keys.find("kind").isPresent();
  }
}
