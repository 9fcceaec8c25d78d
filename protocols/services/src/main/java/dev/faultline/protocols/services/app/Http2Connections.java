package dev.faultline.protocols.services.app;

import dev.faultline.node.Context;
import dev.faultline.protocols.balancer.policy.Host;
import dev.faultline.protocols.client.TimerQueue;
import dev.faultline.protocols.services.RunNoteFact;
import dev.faultline.protocols.services.ServicesMessage;
import dev.faultline.protocols.services.ServicesMessage.Connect;
import dev.faultline.protocols.services.config.Http2Settings;
import dev.faultline.values.NodeId;
import java.time.Duration;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Objects;
import java.util.SequencedMap;
import java.util.Set;
import java.util.function.Consumer;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The HTTP/2 connections of one edge of one process, after gRPC. A connection stays on its pod
 * until it closes, whatever happens to the endpoints. Through a virtual address there is one, as
 * with {@code pick_first}. A client that balances has one to each pod, and learns of new pods only
 * when one closes, as with {@code round_robin} on a headless Service. Until it may resolve the name
 * again, it reconnects to the pods that it knows.
 */
final class Http2Connections {

  /** gRPC's {@code MIN_CONNECT_TIMEOUT}. */
  private static final Duration CONNECT_TIMEOUT = Duration.ofSeconds(20);

  /** About how long Linux retransmits to a silent peer, with the default {@code tcp_retries2}. */
  private static final Duration TCP_TIMEOUT = Duration.ofMinutes(15);

  /** The jitter of the maximum age (gRFC A9). */
  private static final double AGE_JITTER = 0.1;

  private final Context<ServicesMessage> context;
  private final Http2Settings settings;
  private final boolean isSingle;
  private final Consumer<NodeId> onTimeout;
  private final long pingAfterNanos;
  private final SequencedMap<NodeId, Connection> open = new LinkedHashMap<>();
  private final TimerQueue<NodeId> timeouts;
  private final TimerQueue<NodeId> ages;

  /** Null if the connections have changed since the last attempt. */
  private @Nullable List<Host> usable;

  private List<Host> resolved = List.of();
  private long nextResolutionNanos = Long.MIN_VALUE;
  private boolean mustResolve = true;
  private boolean mustConnect;

  private static final class Connection {
    private final Host host;
    private long heardNanos;
    private boolean isEstablished;
    private boolean isTooOld;

    Connection(Host host) {
      this.host = host;
    }
  }

  /**
   * Creates the connections, which open with the first call.
   *
   * @param onTimeout fails the open attempts to a pod that has stopped responding
   */
  Http2Connections(
      Context<ServicesMessage> context,
      Http2Settings settings,
      boolean isSingle,
      Consumer<NodeId> onTimeout) {
    this.context = context;
    this.settings = settings;
    this.isSingle = isSingle;
    this.onTimeout = onTimeout;
    this.pingAfterNanos = settings.keepaliveTime().orElse(TCP_TIMEOUT).toNanos();
    this.timeouts = new TimerQueue<>(context, "connection timeout", this::timedOut);
    this.ages = new TimerQueue<>(context, "connection age", this::reachedMaxAge);
  }

  /**
   * Returns the pods for the next attempt, after connecting to some of the endpoints if necessary.
   */
  List<Host> offer(List<Host> endpoints) {
    if (mustResolve && !endpoints.isEmpty() && context.nanoTime() >= nextResolutionNanos) {
      resolve(endpoints);
    } else if (mustConnect && !isSingle && !endpoints.isEmpty()) {
      connectAll();
      if (Collections.disjoint(resolved, endpoints)) {
        context.report(new RunNoteFact.ResolutionDelayed(context.self()));
      }
    }
    if (usable == null) {
      usable = findUsable();
    }
    return usable;
  }

  private void resolve(List<Host> endpoints) {
    // The first call stands for a channel that has long been open, and a virtual address never
    // changes.
    if (!resolved.isEmpty() && !isSingle) {
      nextResolutionNanos = context.nanoTime() + settings.minResolutionInterval().toNanos();
    }
    resolved =
        isSingle ? List.of(endpoints.get(context.random().nextInt(endpoints.size()))) : endpoints;
    Set<NodeId> names = resolved.stream().map(Host::id).collect(Collectors.toSet());
    open.keySet().stream().filter(pod -> !names.contains(pod)).toList().forEach(this::close);
    mustResolve = false;
    connectAll();
  }

  private void connectAll() {
    resolved.stream().filter(host -> !open.containsKey(host.id())).forEach(this::connect);
    mustConnect = false;
    usable = null;
  }

  private void connect(Host host) {
    open.put(host.id(), new Connection(host));
    ping(host.id(), CONNECT_TIMEOUT);
    settings
        .maxConnectionAge()
        .ifPresent(age -> {
          double factor = 1 + AGE_JITTER * (2 * context.random().nextDouble() - 1);
          ages.set(host.id(), Duration.ofNanos((long) (factor * (double) age.toNanos())));
        });
  }

  private void ping(NodeId pod, Duration timeout) {
    context.send(pod, new Connect());
    timeouts.set(pod, timeout);
  }

  /** Calls use a connection that is still being opened only while there is no other. */
  private List<Host> findUsable() {
    boolean anyEstablished = open.values().stream().anyMatch(each -> each.isEstablished);
    return open.values().stream()
        .filter(each -> each.isEstablished || !anyEstablished)
        .map(each -> each.host)
        .toList();
  }

  /**
   * Pings a pod that has been silent for the keepalive time when a call is sent to it (gRFC A8).
   */
  void sent(NodeId pod, long now) {
    Connection connection = open.get(pod);
    if (connection != null
        && now - connection.heardNanos >= pingAfterNanos
        && !timeouts.isSet(pod)) {
      ping(pod, settings.keepaliveTimeout());
    }
  }

  void heard(NodeId pod) {
    Connection connection = open.get(pod);
    if (connection == null) {
      return;
    }
    connection.heardNanos = context.nanoTime();
    timeouts.cancel(pod);
    if (connection.isTooOld) {
      close(pod);
    } else if (!connection.isEstablished) {
      connection.isEstablished = true;
      usable = null;
    }
  }

  /**
   * It is the server that enforces the age, so the connection closes only if that still responds.
   */
  private void reachedMaxAge(NodeId pod) {
    Objects.requireNonNull(open.get(pod)).isTooOld = true;
    context.send(pod, new Connect());
  }

  private void timedOut(NodeId pod) {
    close(pod);
    onTimeout.accept(pod);
  }

  /** Sends no further calls on the connection to a pod; the open ones may still finish. */
  void close(NodeId pod) {
    if (open.remove(pod) != null) {
      timeouts.cancel(pod);
      ages.cancel(pod);
      mustResolve = true;
      mustConnect = true;
      usable = null;
    }
  }
}
