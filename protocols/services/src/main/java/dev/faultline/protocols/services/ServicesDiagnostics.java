package dev.faultline.protocols.services;

import dev.faultline.diagnostic.Diagnostic.Kind;
import dev.faultline.diagnostic.DiagnosticType;

/** The types of diagnostic of the protocol {@code services}. */
public final class ServicesDiagnostics {
  public static final DiagnosticType NOT_IMPORTED =
      new DiagnosticType(
          "services/not-imported",
          Kind.DIFFERENCE,
          "The section `imported` lists parts of the real system that `faultline import` left out.");
  public static final DiagnosticType SIDECAR_TERMINATION =
      new DiagnosticType(
          "services/sidecar-termination",
          Kind.DIFFERENCE,
          "A terminating pod served requests after Istio's sidecar would have ended.");
  public static final DiagnosticType GRPC_RECONNECTION =
      new DiagnosticType(
          "services/grpc-reconnection",
          Kind.DIFFERENCE,
          "Callers reconnected at once after an outage in which gRPC would have backed off.");
  public static final DiagnosticType GRPC_PINGS =
      new DiagnosticType(
          "services/grpc-pings",
          Kind.DIFFERENCE,
          "A call can outlast more pings than a gRPC server permits.");
  public static final DiagnosticType PROBE_THREADS =
      new DiagnosticType(
          "services/probe-threads",
          Kind.DIFFERENCE,
          "A probe passed while requests waited longer than its timeout for a thread.");
  public static final DiagnosticType VOLUME_ATTACHMENT =
      new DiagnosticType(
          "services/volume-attachment",
          Kind.DIFFERENCE,
          "A volume moved to another host without a delay.");
  public static final DiagnosticType ROLLOUT_REPLICAS =
      new DiagnosticType(
          "services/rollout-replicas",
          Kind.DIFFERENCE,
          "A rollout kept the autoscaler's replicas, which `kubectl apply` can reset.");
  public static final DiagnosticType STATEFUL_SET_ROLLBACK =
      new DiagnosticType(
          "services/stateful-set-rollback",
          Kind.DIFFERENCE,
          "The rollback of a StatefulSet deletes unready pods, which Kubernetes leaves to an operator.");
  public static final DiagnosticType CUSTOM_METRIC =
      new DiagnosticType(
          "services/custom-metric",
          Kind.DIFFERENCE,
          "An autoscaler added pods without waiting for a scrape of its metric, and requests were lost.");
  public static final DiagnosticType STARTUP_TIME =
      new DiagnosticType(
          "services/startup-time",
          Kind.DIFFERENCE,
          "An outage that caused many of the losses was short because pods start at once.");
  public static final DiagnosticType NODE_DELETION =
      new DiagnosticType(
          "services/node-deletion",
          Kind.DIFFERENCE,
          "An outage that caused many of the losses lasted because nothing deletes a dead host.");
  public static final DiagnosticType NODE_SHUTDOWN =
      new DiagnosticType(
          "services/node-shutdown",
          Kind.DIFFERENCE,
          "A fault stops a host gracefully, which Kubernetes does not do by default.");
  public static final DiagnosticType AUTOSCALER_ZONE =
      new DiagnosticType(
          "services/autoscaler-zone",
          Kind.DIFFERENCE,
          "A zone fails in which the real cluster autoscaler might request a host.");
  public static final DiagnosticType CACHED_IMAGES =
      new DiagnosticType(
          "services/cached-images",
          Kind.DIFFERENCE,
          "Pods can start on other hosts while the registry is down, because each has all images.");
  public static final DiagnosticType INGRESS_RETRIES =
      new DiagnosticType(
          "services/ingress-retries",
          Kind.DIFFERENCE,
          "The retries of ingress-nginx would have lost fewer requests, or more.");
  public static final DiagnosticType INGRESS_ZONE =
      new DiagnosticType(
          "services/ingress-zone",
          Kind.DIFFERENCE,
          "An ingress proxy survived its zone, which hides most of the losses.");
  public static final DiagnosticType TARGET_REGISTRATION =
      new DiagnosticType(
          "services/target-registration",
          Kind.DIFFERENCE,
          "A rollout replaced all pods faster than a cloud load balancer would register them.");
  public static final DiagnosticType DEFAULT_TIMEOUT =
      new DiagnosticType(
          "services/default-timeout",
          Kind.DIFFERENCE,
          "The result depends on the default timeout of an edge, which real clients and proxies do not share.");
  public static final DiagnosticType CONNECTION_POOL =
      new DiagnosticType(
          "services/connection-pool",
          Kind.DIFFERENCE,
          "Many of the losses are calls that found no database connection, for which a real pool would wait.");
  public static final DiagnosticType HISTOGRAM_BUCKETS =
      new DiagnosticType(
          "services/histogram-buckets",
          Kind.DIFFERENCE,
          "An alert on latency stayed silent so near its threshold that `histogram_quantile` could fire it.");
  public static final DiagnosticType STALE_ENDPOINTS =
      new DiagnosticType(
          "services/stale-endpoints",
          Kind.EXPLANATION,
          "A client kept calling pods that were no longer ready, often enough to account for many of the losses.");

  private ServicesDiagnostics() {}
}
