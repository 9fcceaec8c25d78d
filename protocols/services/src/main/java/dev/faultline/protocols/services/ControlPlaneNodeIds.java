package dev.faultline.protocols.services;

import dev.faultline.values.NodeId;

/** The nodes beside hosts, pods and clients. */
public final class ControlPlaneNodeIds {

  public static final NodeId API_SERVER = NodeId.of("kube-apiserver");
  public static final NodeId SCHEDULER = NodeId.of("kube-scheduler");
  public static final NodeId CONTROLLER_MANAGER = NodeId.of("kube-controller-manager");
  public static final NodeId REGISTRY = NodeId.of("image-registry");
  public static final NodeId MONITORING = NodeId.of("monitoring");
  public static final NodeId KUBECTL = NodeId.of("kubectl");

  private ControlPlaneNodeIds() {}
}
