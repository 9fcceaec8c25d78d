package dev.faultline.protocols.services;

import dev.faultline.trace.SilentFact;

/** Failures of calls that the defaults of real clients and proxies may have avoided. */
public sealed interface LostCallFact extends SilentFact {

  /** An ingress proxy has not retried a refused or reset connection, though it knew another pod. */
  record NotRetried(int service) implements LostCallFact {}

  /** An ingress proxy that knew another pod has waited longer than nginx does for a connection. */
  record WaitedForOnePod(int service, boolean isAnyCutOff) implements LostCallFact {}

  /** A database has refused a call for want of a connection. */
  record ConnectionsExhausted(int service) implements LostCallFact {}

  /** A call has ended at the default timeout of an edge. */
  record DefaultTimeoutReached(int edge) implements LostCallFact {}
}
