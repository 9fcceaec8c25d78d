package dev.faultline.network;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Receiver;
import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.random.Ordinals;
import dev.faultline.random.RandomValues;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.TraceEntry;
import dev.faultline.trace.TraceListener;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeIdMap;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.TreeMap;
import java.util.function.BooleanSupplier;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.jspecify.annotations.Nullable;

/**
 * Delivers messages. Loss, duplication, corruption and delay are decided here, when a message is
 * sent; {@link MessageDelivery} checks cuts, clogs and crashes when it arrives.
 */
public final class Network implements Receiver {
  static final byte INTACT = 0;
  static final byte CORRUPT = 1;

  /**
   * The event code of an intact message that has a duplicate or whose sender has exited. Such a
   * message is never reported to its sender as refused.
   */
  static final byte NEVER_REFUSED = 2;

  private final Engine engine;
  private final Recorder recorder;
  private final Choices choices;
  private final Ordinals ordinals;
  private final NetworkSettings settings;
  private final NodeIdMap<Endpoint> directory = new NodeIdMap<>();
  private final BurstLossState bursts;
  private final BlockedLinks blocked;
  private final List<MessageRule> rules = new ArrayList<>();
  private final ResponseRules responseRules = new ResponseRules(this);
  private final MulticastGroups multicastGroups = new MulticastGroups();
  private final FifoArrivals lastArrivals;
  private final DuplicateTracker duplicates = new DuplicateTracker();
  private final SendQueues queues;
  private final RoutingTable routes;
  private final List<Placement.Site> sites;
  private final @Nullable Route uniform;
  private final boolean anyFifo;
  private final ConnectionResetSender resets;
  private final MessageDelivery delivery;
  private final @Nullable TcpConnections tcp;
  private final @Nullable MessageDelaySampler delays;

  /** Null until the first container is connected. */
  private @Nullable ContainerConnectionTracker containerPeers;

  /** Null until the first link is degraded. */
  private @Nullable LinkDegradations degradations;

  /** Null unless a schedule delivers the messages. */
  private @Nullable HeldMessages heldMessages;

  /** Null unless lost messages are retransmitted one by one. */
  private @Nullable Retransmissions retransmissions;

  /** Null unless a gate counts messages. */
  private @Nullable ObjLongConsumer<Object> sendListener;

  private long sent;
  private long lastQueuedArrival;
  private boolean hasLimitedTransfer;
  private Runnable linksChanged = () -> {};

  /** The session addresses of the message being sent; null if it goes from machine to machine. */
  private @Nullable Addresses addresses;

  /** The {@linkplain RoutingTable#routingClass routing class} of each endpoint, by its index. */
  private int[] routingClasses = {};

  /** What a link's settings decide for one transmission. */
  record Fate(boolean isLost, long delayNanos, boolean isCorrupt, boolean isCopied) {}

  /** Creates a network without regions, zones and racks. */
  public Network(
      Engine engine,
      Recorder recorder,
      Choices choices,
      Ordinals ordinals,
      NetworkSettings settings) {
    this(engine, recorder, choices, ordinals, settings, Placement.NONE);
  }

  public Network(
      Engine engine,
      Recorder recorder,
      Choices choices,
      Ordinals ordinals,
      NetworkSettings settings,
      Placement placement) {
    this.engine = engine;
    this.recorder = recorder;
    this.choices = choices;
    this.ordinals = ordinals;
    this.settings = settings;
    this.bursts = new BurstLossState(choices);
    this.blocked = new BlockedLinks(engine);
    this.lastArrivals = new FifoArrivals(engine);
    this.routes = new RoutingTable(settings, placement);
    this.queues = new SendQueues(placement);
    this.sites = placement.sites();
    this.uniform = routes.uniform();
    this.anyFifo = hasFifoLink(settings);
    this.delivery =
        new MessageDelivery(this, engine, choices, ordinals, settings, directory, blocked, queues);
    this.resets = new ConnectionResetSender(this, engine);
    this.delays =
        settings.delays().isEmpty()
            ? null
            : new MessageDelaySampler(settings.delays(), choices, ordinals);
    this.tcp = settings.tcp().map(given -> new TcpConnections(this, engine, given)).orElse(null);
    obstructionsChanged();
  }

  static boolean hasFifoLink(NetworkSettings settings) {
    return settings.link().fifo()
        || settings.classes().stream().anyMatch(each -> each.settings().fifo());
  }

  public void connect(Endpoint endpoint) {
    directory.add(endpoint.id(), endpoint);
    resets.add(endpoint);
    if (endpoint.host() != null) {
      containerPeers =
          Objects.requireNonNullElseGet(containerPeers, ContainerConnectionTracker::new);
      containerPeers.add(endpoint);
    }
    if (uniform == null) {
      if (endpoint.index() >= routingClasses.length) {
        routingClasses = Arrays.copyOf(routingClasses, 2 * endpoint.index() + 1);
      }
      routingClasses[endpoint.index()] = routes.routingClass(endpoint);
    }
  }

  /** Returns the regions, zones and racks, the widest first. */
  public List<Placement.Site> sites() {
    return sites;
  }

  /** Returns whether a bandwidth limit is configured but has not applied to any traffic so far. */
  public boolean hasIdleBandwidth() {
    return lastQueuedArrival == 0 && !hasLimitedTransfer && settings.hasBandwidth();
  }

  /** Returns the delays by message type that have not applied so far; empty without any delays. */
  public Optional<IdleDelays> idleDelays() {
    return Optional.ofNullable(delays).map(MessageDelaySampler::idle);
  }

  /** Returns the locations of the nodes in a network with these settings. */
  public static Topology topology(NetworkSettings settings, Placement placement) {
    return new RoutingTable(settings, placement).topology();
  }

  /** Returns the locations of the nodes. */
  public Topology topology() {
    return routes.topology();
  }

  /**
   * Handles a node going down. A power loss drops its messages that still wait for bandwidth or for
   * a retransmission.
   */
  public void stopped(NodeId node) {
    Endpoint endpoint = directory.get(node);
    if (endpoint == null || !endpoint.isRefusing()) {
      queues.stopped(node, engine.now());
      if (retransmissions != null) {
        retransmissions.crashed(node);
      }
    }
    obstructionsChanged();
  }

  /** Closes the connections of a process that is about to end while its machine stays up. */
  public void closing(Endpoint node) {
    if (tcp != null) {
      tcp.close(node, recorder.current());
    } else if (containerPeers != null && node.host() != null && !anyFifo) {
      resets.resetSenders(node, containerPeers, recorder.current());
    } else {
      resets.broadcast(node, recorder.current());
      blocked.heldMessages().stream()
          .filter(message -> origin(message).equals(node.id()))
          .forEach(message -> deliverAfterSenderExit(message, node, engine.now()));
    }
  }

  /** Lets a message on a {@code fifo} link arrive although its sender's process is about to end. */
  void deliverAfterSenderExit(Event message, Endpoint from, long arrival) {
    Endpoint to = destination(message);
    if (anyFifo && route(from, to).link().fifo) {
      message.life++;
      message.code = message.code == INTACT ? NEVER_REFUSED : message.code;
      lastArrivals.add(Hash.combine(Hash.combine(from.key(), to.key()), message.life), arrival);
    }
  }

  /** Makes each TCP connection that stalls retransmit immediately. */
  public void retransmitNow() {
    if (tcp != null) {
      tcp.retransmitNow();
    }
    if (retransmissions != null) {
      retransmissions.retransmitNow();
    }
  }

  /** Returns how many messages TCP connections have in transit, by their receiver. */
  public Map<NodeId, Long> inTransit() {
    Map<NodeId, Long> counts = new TreeMap<>();
    sockets()
        .forEach(socket ->
            counts.merge(socket.peer().local().id(), (long) socket.inTransit(), Long::sum));
    return counts;
  }

  private List<TcpSocket> sockets() {
    return tcp == null ? List.of() : tcp.sockets();
  }

  /**
   * Returns whether a connection reset can get from one node to another. Over TCP it always does,
   * even on a blocked link; otherwise the sender would not learn that messages were lost.
   */
  boolean carriesReset(Endpoint from, Endpoint to) {
    return tcp != null || blocked.isOpen(from, to);
  }

  /** Answers a {@link HandshakeMessage} that has arrived, in place of the receiver's process. */
  public void answerInKernel(Event event, Endpoint to) {
    delivery.answerInKernel(event, to);
  }

  public boolean isCutEitherWay(Endpoint one, NodeId peer) {
    Endpoint other = directory.get(peer);
    return other != null && (blocked.isCut(one, other) || blocked.isCut(other, one));
  }

  ConnectionResetSender resets() {
    return resets;
  }

  /** Sends a message; must be called from a handler of the sender. */
  public void send(Endpoint from, NodeId to, Object message) {
    Endpoint receiver = directory.get(to);
    if (receiver == null && !to.machine().equals(to)) {
      sendAs(from, from.id(), to, message);
      return;
    }
    countSent(message);
    TraceListener tape = recorder.tape();
    if (tape != null) {
      tape.sent(recorder.current(), engine.now(), from.id(), to, type(message), message, sent);
    }
    if (receiver == null) {
      lost(from.id(), to, message, "unknown", sent);
    } else if (heldMessages != null) {
      heldMessages.add(new HeldMessages.Held(from, receiver, message, sent, recorder.current()));
    } else if (receiver == from) {
      dispatch(from, receiver, message, localArrival(from, receiver, message), INTACT, 0);
    } else if (isHostAndContainer(from, receiver)) {
      dispatch(from, receiver, message, localArrival(from, receiver, message), INTACT, from.life());
    } else {
      transmit(from, to, receiver, message);
    }
  }

  private void countSent(Object message) {
    sent++;
    if (sendListener != null) {
      sendListener.accept(message, engine.now());
    }
  }

  /** Passes each message that {@link #sent} counts to a listener, with the time. */
  public void observeSends(ObjLongConsumer<Object> listener) {
    sendListener = listener;
  }

  /** Returns when a message arrives that does not leave its machine. */
  private long localArrival(Endpoint from, Endpoint to, Object message) {
    if (delays == null) {
      return engine.now();
    }
    long time = engine.now() + delayOfType(from, to, message);
    boolean keepsOrder = tcp != null || settings.link().fifo();
    return keepsOrder ? lastArrivals.add(Hash.combine(from.key(), to.key()), time) : time;
  }

  /** Draws the delay of a message's type. The recovery phase lifts it, as it lifts distances. */
  private long delayOfType(Endpoint from, Endpoint to, Object message) {
    if (delays == null || (degradations != null && degradations.replacesRoute(from, to))) {
      return 0;
    }
    return delays.nanos(from, to, message, engine.now());
  }

  boolean isHostAndContainer(Endpoint one, Endpoint other) {
    return containerPeers != null && (one.host() == other || other.host() == one);
  }

  /** Retransmits each message that a link loses at random, also without {@code tcp}. */
  public void retransmitLosses() {
    retransmissions = new Retransmissions(this, engine);
  }

  /** Sends a message whose sender or receiver is an additional session of a client. */
  public void sendAs(Endpoint from, NodeId sender, NodeId to, Object message) {
    addresses = new Addresses(from.id(), sender, to);
    try {
      send(from, to.machine(), message);
    } finally {
      addresses = null;
    }
  }

  private void transmit(Endpoint from, NodeId receiver, Endpoint to, Object message) {
    Route route = route(from, to);
    Link link = route.link();
    long who = Hash.combine(from.key(), receiver.key());
    long now = engine.now();
    int ordinal = ordinals.next(who, now);
    TcpConnections connections = usesTcp(message) ? tcp : null;
    watchNoises(from, to, link, who, ordinal, connections == null);
    if (connections != null) {
      connections.socket(from, to).send(segment(from, to, message, route, who, ordinal));
    } else if (!link.isPlain
        || route.isBandwidthLimited()
        || !rules.isEmpty()
        || delays != null
        || (retransmissions != null && link.loss > 0)) {
      transmitWithFaults(from, to, message, route, who, ordinal);
    } else if (drawChance(link.loss, Decision.LOSS, who, now, ordinal)) {
      lost(from.id(), to.id(), message, "lost", sent);
    } else {
      long arrival = now + route.distanceNanos() + delay(link, who, now, ordinal);
      dispatch(from, to, message, arrival, INTACT, from.life());
    }
  }

  /** Builds a TCP segment. Loss becomes a retransmission delay, and duplicates are discarded. */
  private TcpSocket.Segment segment(
      Endpoint from, Endpoint to, Object message, Route route, long who, int ordinal) {
    Link link = route.link();
    long now = engine.now();
    Optional<MessageRule.Interference> forced = interference(from, to, message);
    long bytes = route.isBandwidthLimited() ? Sized.of(message) : 0;
    long departure = bytes > 0 ? departure(from, to, message, route, bytes) : now;
    boolean corrupt =
        forced.filter(MessageRule.Interference::corrupt).isPresent()
            || drawChance(link.corrupt, Decision.CORRUPTION, who, now, ordinal);
    boolean overflows = departure == SendQueues.OVERFLOW;
    boolean isLost =
        overflows
            || forced.filter(MessageRule.Interference::drop).isPresent()
            || (corrupt && settings.checksums())
            || isLost(link, who, now, ordinal);
    long arrival =
        (overflows ? now : departure)
            + route.distanceNanos()
            + delay(link, who, now, ordinal)
            + delayOfType(from, to, message)
            + forced.map(MessageRule.Interference::delayNanos).orElse(0L);
    if (bytes > 0) {
      lastQueuedArrival = Math.max(lastQueuedArrival, arrival);
    }
    return new TcpSocket.Segment(
        message,
        addresses == null ? from.id() : addresses,
        sent,
        recorder.current(),
        now,
        arrival,
        isLost,
        corrupt && !isLost ? CORRUPT : INTACT);
  }

  private long departure(Endpoint from, Endpoint to, Object message, Route route, long bytes) {
    // TCP delivers the data after a partition has healed, so the receiver has to take it in any
    // case.
    boolean reaches = usesTcp(message) || !blocked.isCut(from, to);
    return queues.departure(
        from.id(), queues.along(from, to, route, reaches), sent, bytes, engine.now());
  }

  /** Draws the latency of a control packet that is sent now. */
  long travelNanos(Endpoint from, Endpoint to) {
    Route route = route(from, to);
    long who = Hash.combine(from.key(), to.key());
    long now = engine.now();
    return route.distanceNanos() + delay(route.link(), who, now, ordinals.next(who, now));
  }

  /** Draws whether a retransmission is lost too. */
  boolean losesRetransmission(Endpoint from, Endpoint to) {
    Link link = route(from, to).link();
    long who = Hash.combine(from.key(), to.key());
    long now = engine.now();
    int ordinal = ordinals.next(who, now);
    watchNoises(from, to, link, who, ordinal, false);
    return isLost(link, who, now, ordinal)
        || (settings.checksums()
            && drawChance(link.corrupt, Decision.CORRUPTION, who, now, ordinal));
  }

  private long delay(Link link, long who, long now, int ordinal) {
    return link.latency.sample(choices.bits(Decision.DELAY, who, now, ordinal));
  }

  /** The slow path of sending: message rules, bursts, bandwidth, corruption, duplicates, FIFO. */
  private void transmitWithFaults(
      Endpoint from, Endpoint to, Object message, Route route, long who, int ordinal) {
    Link link = route.link();
    long now = engine.now();
    Optional<MessageRule.Interference> forced =
        rules.isEmpty() ? Optional.empty() : interference(from, to, message);
    if (forced.isPresent() && forced.get().drop()) {
      lost(from.id(), to.id(), message, "dropped", sent);
      return;
    }
    boolean isLost = isLost(link, who, now, ordinal);
    if (isLost && retransmissions == null) {
      lost(from.id(), to.id(), message, "lost", sent);
      return;
    }
    long bytes = route.isBandwidthLimited() ? Sized.of(message) : 0;
    long departure = bytes > 0 ? departure(from, to, message, route, bytes) : now;
    if (departure == SendQueues.OVERFLOW) {
      lost(from.id(), to.id(), message, "overflow", sent);
      return;
    }
    boolean isDamaged = drawChance(link.corrupt, Decision.CORRUPTION, who, now, ordinal);
    boolean isResent = isLost || (retransmissions != null && isDamaged && settings.checksums());
    boolean corrupt = (forced.isPresent() && forced.get().corrupt()) || (isDamaged && !isResent);
    long copyAfter = forced.isPresent() ? forced.get().copyAfterNanos() : -1;
    boolean isCopied = drawChance(link.duplicate, Decision.DUPLICATE, who, now, ordinal);
    byte state = corrupt ? CORRUPT : copyAfter >= 0 || isCopied ? NEVER_REFUSED : INTACT;
    int incarnations = link.fifo ? incarnationSum(from, to) : from.life();
    long delay = delay(link, who, now, ordinal);
    long travel = route.distanceNanos() + delay;
    long extra = forced.isPresent() ? forced.get().delayNanos() : 0;
    if (isResent) {
      held(sent, TraceListener.RETRANSMITTED);
    }
    if (extra > 0) {
      held(sent, TraceListener.DELAYED);
    }
    long added = departure - now + delayOfType(from, to, message);
    long copyDelay =
        isCopied
            ? link.latency.sample(choices.bits(Decision.DUPLICATE_DELAY, who, now, ordinal))
            : 0;
    Transmission transmission =
        new Transmission(
            from,
            to,
            message,
            state,
            incarnations,
            from.life(),
            addresses == null ? from.id() : addresses,
            recorder.current(),
            sent);
    LongConsumer dispatch =
        time -> {
          long arrival = arrival(link, who, incarnations, time + added + extra);
          if (bytes > 0) {
            lastQueuedArrival = Math.max(lastQueuedArrival, arrival);
          }
          dispatch(transmission, arrival);
          if (copyAfter >= 0) {
            dispatchCopy(transmission, arrival(link, who, incarnations, arrival + copyAfter));
          }
          if (isCopied) {
            long again = Math.max(engine.now(), time + added - delay + copyDelay);
            dispatchCopy(transmission, arrival(link, who, incarnations, again));
          }
        };
    if (retransmissions != null && isResent) {
      Runnable giveUp = () -> lost(from.id(), to.id(), message, "lost", transmission.number());
      retransmissions.add(from, to, 2 * travel, dispatch, giveUp);
    } else if (link.fifo) {
      afterLostMessages(from, to, now + travel, dispatch);
    } else {
      dispatch.accept(now + travel);
    }
  }

  /** Passes on a time of arrival, delayed so as to overtake no message that is retransmitted. */
  void afterLostMessages(Endpoint from, Endpoint to, long arrival, LongConsumer dispatch) {
    if (retransmissions == null) {
      dispatch.accept(arrival);
    } else {
      retransmissions.afterLostMessages(from, to, arrival, dispatch);
    }
  }

  /** A message with all that its arrival needs, so that it can be dispatched after it was sent. */
  private record Transmission(
      Endpoint from,
      Endpoint to,
      Object message,
      byte state,
      int incarnations,
      int senderLife,
      Object origin,
      long cause,
      long number) {}

  private void dispatchCopy(Transmission copy, long time) {
    if (copy.to().host() != null) {
      duplicates.copied(copy.number());
    }
    dispatch(copy, time);
  }

  /**
   * Notes that a container handles a message, and returns whether its process has already handled
   * another copy.
   */
  public boolean noteHandled(Event message, Endpoint container) {
    return message.code != INTACT && duplicates.handled(message.number, container.life());
  }

  private void watchNoises(
      Endpoint from, Endpoint to, Link link, long who, int ordinal, boolean mayBeCopied) {
    if (degradations != null) {
      degradations.noteTransmission(from, to, link, who, ordinal, mayBeCopied);
    }
  }

  Fate fate(Link link, long who, int ordinal, boolean mayBeCopied) {
    long now = engine.now();
    return new Fate(
        isLost(link, who, now, ordinal),
        delay(link, who, now, ordinal),
        drawChance(link.corrupt, Decision.CORRUPTION, who, now, ordinal),
        mayBeCopied && drawChance(link.duplicate, Decision.DUPLICATE, who, now, ordinal));
  }

  Route route(Endpoint from, Endpoint to) {
    Route plain = plainRoute(from, to);
    return degradations == null ? plain : degradations.apply(plain, from, to, null);
  }

  /** Returns the route as it is without any degradation. */
  Route plainRoute(Endpoint from, Endpoint to) {
    return uniform != null
        ? uniform
        : routes.between(routingClasses[from.index()], routingClasses[to.index()]);
  }

  private Optional<MessageRule.Interference> interference(
      Endpoint from, Endpoint to, Object message) {
    for (int i = 0; i < rules.size(); i++) {
      Optional<MessageRule.Interference> matched = rules.get(i).judge(from, to, message);
      if (matched.isPresent()) {
        return matched;
      }
    }
    return Optional.empty();
  }

  private boolean isLost(Link link, long who, long now, int ordinal) {
    if (drawChance(link.loss, Decision.LOSS, who, now, ordinal)) {
      return true;
    }
    BurstLoss burst = link.burst;
    return burst != null
        && bursts.isBad(who, burst, now)
        && drawChance(burst.loss().value(), Decision.BURST_LOSS, who, now, ordinal);
  }

  private boolean drawChance(double share, Decision decision, long who, long now, int ordinal) {
    return share > 0 && RandomValues.chance(choices.bits(decision, who, now, ordinal), share);
  }

  /** Delays an arrival on a FIFO link so it overtakes no message between the same incarnations. */
  private long arrival(Link link, long who, int incarnations, long time) {
    return link.fifo ? lastArrivals.add(Hash.combine(who, incarnations), time) : time;
  }

  /**
   * Returns the virtual time at which the last in-flight message on a connection or in a bandwidth
   * queue arrives. Messages sent now on the same link arrive after it.
   */
  public long lastArrivalInOrder() {
    return sockets().stream()
        .mapToLong(TcpSocket::lastArrival)
        .reduce(Math.max(lastArrivals.latest(), lastQueuedArrival), Math::max);
  }

  /** Returns a number that changes whenever either endpoint crashes, as incarnations only grow. */
  static int incarnationSum(Endpoint from, Endpoint to) {
    return from.life() + to.life();
  }

  private void dispatch(Transmission sending, long time) {
    Event event =
        dispatch(
            sending.from(),
            sending.to(),
            sending.message(),
            time,
            sending.state(),
            sending.incarnations());
    event.origin = sending.origin();
    event.cause = sending.cause();
    event.number = sending.number();
    Endpoint from = sending.from();
    // The kernel goes on retransmitting for a process that has ended.
    if (from.life() != sending.senderLife() && (from.isUp() || from.isRefusing())) {
      deliverAfterSenderExit(event, from, time);
    }
  }

  private Event dispatch(
      Endpoint from, Endpoint to, Object message, long time, byte state, int incarnations) {
    Event event = engine.schedule(time, delivery);
    event.subject = message;
    event.origin = addresses == null ? from.id() : addresses;
    event.originKey = from.key();
    event.destination = to;
    event.life = incarnations;
    event.cause = recorder.current();
    event.number = sent;
    event.code = state;
    if (containerPeers != null) {
      containerPeers.sent(from, to, time);
    }
    return event;
  }

  /** Delivers, holds or drops a message at its arrival time. */
  @Override
  public void fire(Event event) {
    delivery.fire(event);
  }

  /** Returns whether an event is the arrival of a message that was not sent over TCP. */
  public boolean isArrival(Event event) {
    return Engine.receiverOf(event) == delivery;
  }

  MessageDelivery delivery() {
    return delivery;
  }

  /** Counts and traces a message as sent, and as lost at once. */
  void discard(Endpoint from, Endpoint to, Object message, String why) {
    countSent(message);
    TraceListener tape = recorder.tape();
    if (tape != null) {
      tape.sent(recorder.current(), engine.now(), from.id(), to.id(), type(message), message, sent);
    }
    lost(from.id(), to.id(), message, why, sent);
  }

  void lost(NodeId from, NodeId to, Object message, String why, long number) {
    duplicates.ended(number);
    TraceListener tape = recorder.tape();
    if (tape != null) {
      long event = recorder.current();
      tape.lost(new TraceEntry.Lost(event, engine.now(), from, to, type(message), why, number));
    }
  }

  private static String type(Object message) {
    return NamedMessage.typeNameOf(message);
  }

  void held(long message, String why) {
    TraceListener tape = recorder.tape();
    if (tape != null && message > 0) {
      tape.held(message, engine.now(), why);
    }
  }

  /** Cuts links until {@link #heal} is called with the same filter. Cuts may overlap. */
  public void cut(LinkFilter links) {
    blocked.cut(links);
    obstructionsChanged();
  }

  public void heal(LinkFilter links) {
    blocked.heal(links);
    obstructionsChanged();
  }

  /** Holds back messages on these links until {@link #unclog} is called with the same filter. */
  public void clog(LinkFilter links) {
    blocked.clog(links);
    obstructionsChanged();
  }

  /**
   * Like {@link #clog(LinkFilter)} for one type of message, outside TCP connections. The result
   * tells whether it has held one.
   */
  public BooleanSupplier clog(LinkFilter links, String type) {
    BooleanSupplier hasHeld = blocked.clog(links, type);
    obstructionsChanged();
    return hasHeld;
  }

  /** Ends a clog. Its messages are delivered in order, before any others that arrive now. */
  public void unclog(LinkFilter links) {
    if (blocked.unclog(links)) {
      obstructionsChanged();
      if (tcp != null) {
        tcp.retransmitNow();
      }
    }
  }

  /**
   * Narrows all current cuts and clogs to the given links, and makes them permanent: {@link #heal}
   * and {@link #unclog} no longer end them. Messages held on other links are released.
   */
  public void keep(LinkFilter links) {
    blocked.narrowTo(links);
    obstructionsChanged();
  }

  /** Returns whether a link was cut or clogged in either direction at some moment since a time. */
  public boolean wasBlocked(NodeId one, NodeId other, long since) {
    Endpoint a = endpoint(one);
    Endpoint b = endpoint(other);
    return a != null
        && b != null
        && (blocked.wasBlocked(a, b, since) || blocked.wasBlocked(b, a, since));
  }

  /** Returns whether the link between two nodes is neither cut nor clogged in either direction. */
  public boolean areConnected(Endpoint one, Endpoint other) {
    return blocked.isOpen(one, other) && blocked.isOpen(other, one);
  }

  /** Returns the machine of a node or session; null if there is none. */
  public @Nullable Endpoint endpoint(NodeId node) {
    Endpoint own = directory.get(node);
    return own != null ? own : directory.get(node.machine());
  }

  /** Sets the action that runs whenever a fault on links begins or ends. */
  public void onLinksChanged(Runnable listener) {
    linksChanged = listener;
  }

  /** Returns whether data can flow in one direction and its acknowledgements in the other. */
  public boolean carriesTransfers(Endpoint one, Endpoint other) {
    return one == other
        || (areConnected(one, other) && !losesAll(one, other) && !losesAll(other, one));
  }

  private boolean losesAll(Endpoint from, Endpoint to) {
    Link link = route(from, to).link();
    if (link.loss < 1) {
      return false;
    }
    watchNoises(from, to, link, Hash.combine(from.key(), to.key()), 0, tcp == null);
    return true;
  }

  /** Returns the limits that now apply to a transfer, and notes that they have had an effect. */
  public List<? extends BandwidthLimitedLink> transferLimits(Endpoint from, Endpoint to) {
    List<BandwidthQueue> limits =
        from == to ? List.of() : queues.along(from, to, route(from, to), true);
    hasLimitedTransfer |= !limits.isEmpty();
    return limits;
  }

  private void obstructionsChanged() {
    delivery.obstructionsChanged();
    linksChanged.run();
  }

  /** Starts degrading some links. Where degradations overlap, the newest wins for each setting. */
  public void addNoise(LinkDegradation noise) {
    degradations().add(noise);
    linksChanged.run();
  }

  /** Like {@link #addNoise}; the result tells whether it has changed the fate of a message. */
  public BooleanSupplier addWatchedNoise(LinkDegradation noise) {
    BooleanSupplier hasActed = degradations().watch(noise);
    addNoise(noise);
    return hasActed;
  }

  public void removeNoise(LinkDegradation noise) {
    degradations().remove(noise);
    linksChanged.run();
  }

  private LinkDegradations degradations() {
    if (degradations == null) {
      degradations = new LinkDegradations(this);
    }
    return degradations;
  }

  /** Adds a message rule. The first rule that matches a message applies. */
  public void addRule(MessageRule rule) {
    rules.add(rule);
  }

  public void removeRule(MessageRule rule) {
    rules.remove(rule);
  }

  public MulticastGroups multicastGroups() {
    return multicastGroups;
  }

  public ResponseRules responseRules() {
    return responseRules;
  }

  /** Keeps all messages in flight from now on, whatever the settings of their links. */
  public HeldMessages holdMessages() {
    heldMessages = new HeldMessages(engine, this);
    return heldMessages;
  }

  /** Delivers an in-flight message immediately, before all other events. */
  public void deliverNow(Event waiting) {
    Event event = engine.detached(delivery);
    event.subject = waiting.subject;
    event.origin = waiting.origin;
    event.destination = waiting.destination;
    event.life = waiting.life;
    event.originKey = waiting.originKey;
    event.cause = waiting.cause;
    event.number = waiting.number;
    event.code = waiting.code;
    Engine.defuse(waiting);
    engine.fireNow(event);
  }

  /** Returns whether the links are TCP connections. */
  public boolean isTcp() {
    return tcp != null;
  }

  /** Returns whether a message travels in a TCP connection. */
  public boolean usesTcp(Object message) {
    return tcp != null && !(message instanceof ConnectionlessMessage);
  }

  public int size() {
    return directory.size();
  }

  public long sent() {
    return sent;
  }

  /** Returns the sender of the message that an event carries. */
  public static NodeId origin(Event event) {
    if (event.origin instanceof NodeId node) {
      return node;
    }
    if (event.origin instanceof Addresses ends) {
      return ends.machine();
    }
    throw new IllegalStateException("expected an event that delivers a message");
  }

  /** Returns the receiver of the message that an event carries. */
  public static Endpoint destination(Event event) {
    if (event.destination instanceof Endpoint endpoint) {
      return endpoint;
    }
    throw new IllegalStateException("expected an event that delivers a message");
  }
}
