package dev.faultline.network;

import dev.faultline.engine.Engine;
import dev.faultline.engine.Event;
import dev.faultline.engine.Receiver;
import dev.faultline.random.Choices;
import dev.faultline.random.Corruption;
import dev.faultline.random.Decision;
import dev.faultline.random.Draws;
import dev.faultline.random.Ordinals;
import dev.faultline.trace.Recorder;
import dev.faultline.trace.Tape;
import dev.faultline.trace.TraceEntry;
import dev.faultline.values.Hash;
import dev.faultline.values.NodeId;
import dev.faultline.values.NodeTable;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.TreeMap;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/**
 * Carries messages. Loss, duplication, corruption and delay are decided when a message is sent;
 * cuts, clogs, crashes and pauses are judged when it arrives.
 */
public final class Network implements Receiver {
  static final byte INTACT = 0;
  private static final byte CORRUPT = 1;

  /** Intact, but never reported as refused: it has a copy, or its sender has ended. */
  private static final byte UNRETURNABLE = 2;

  private final Engine engine;
  private final Recorder recorder;
  private final Choices choices;
  private final Ordinals ordinals;
  private final NetworkSettings settings;
  private final NodeTable<Endpoint> directory = new NodeTable<>();
  private final Bursts bursts;
  private final List<LinkFilter> cuts = new ArrayList<>();
  private final List<Clog> clogs = new ArrayList<>();
  private final List<Noise> noises = new ArrayList<>();
  private final List<MessageRule> rules = new ArrayList<>();
  private final Map<Long, Long> lastArrivals = new HashMap<>();
  private final SendQueues queues = new SendQueues();
  private final Routes routes;
  private final List<Placement.Site> sites;
  private final @Nullable Route uniform;
  private final boolean anyFifo;
  private final Resets resets;
  private final @Nullable TcpConnections tcp;
  private boolean isCalm;
  private long sent;
  private long lastQueuedArrival;

  /** Of the message that is being sent, where they are not those of the machines. */
  private @Nullable Addresses addresses;

  /** What {@link Routes} knows each endpoint as, by its index. */
  private int[] kinds = {};

  private static final class Clog {
    private final LinkFilter links;
    private final List<Event> held = new ArrayList<>();

    Clog(LinkFilter links) {
      this.links = links;
    }
  }

  /** A network without regions, zones and racks. */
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
    this.bursts = new Bursts(choices);
    this.routes = new Routes(settings, placement);
    this.sites = placement.sites();
    this.uniform = routes.uniform();
    this.anyFifo =
        settings.link().fifo()
            || settings.classes().stream().anyMatch(each -> each.settings().fifo());
    this.resets = new Resets(this, engine);
    this.tcp = settings.tcp().map(given -> new TcpConnections(this, engine, given)).orElse(null);
    noticeCalm();
  }

  /** Connects an endpoint. */
  public void connect(Endpoint endpoint) {
    directory.add(endpoint.id(), endpoint);
    resets.add(endpoint);
    if (uniform == null) {
      if (endpoint.index() >= kinds.length) {
        kinds = Arrays.copyOf(kinds, 2 * endpoint.index() + 1);
      }
      kinds[endpoint.index()] = routes.kindOf(endpoint.id());
    }
  }

  /** The regions, zones and racks, the widest first. */
  public List<Placement.Site> sites() {
    return sites;
  }

  /** Is there a bandwidth, and no message has been subject to one so far? */
  public boolean hasIdleBandwidth() {
    return lastQueuedArrival == 0 && settings.hasBandwidth();
  }

  /** Where the nodes stand. */
  public Topology topology() {
    return routes.topology();
  }

  /** A node went down. What it had waiting for bandwidth is lost if its machine did too. */
  public void stopped(NodeId node) {
    Endpoint endpoint = directory.get(node);
    if (endpoint == null || !endpoint.isRefusing()) {
      queues.stopped(node, engine.now());
    }
    noticeCalm();
  }

  /** The process of a node is about to end, and its machine stays up. */
  public void closing(Endpoint node) {
    if (tcp != null) {
      tcp.close(node, recorder.current());
    } else {
      resets.broadcast(node, recorder.current());
      clogs.stream()
          .flatMap(clog -> clog.held.stream())
          .filter(message -> origin(message).equals(node.id()))
          .forEach(message -> outliveSender(message, node, engine.now()));
    }
  }

  /** Lets a message on a {@code fifo} link arrive although its sender's process is about to end. */
  void outliveSender(Event message, Endpoint from, long arrival) {
    Endpoint to = destination(message);
    if (anyFifo && route(from, to).link().fifo) {
      message.life++;
      message.code = message.code == INTACT ? UNRETURNABLE : message.code;
      lastArrivals.merge(
          Hash.combine(Hash.combine(from.key(), to.key()), message.life), arrival, Math::max);
    }
  }

  /** Makes every stalled TCP connection try again at once. */
  public void retransmitNow() {
    if (tcp != null) {
      tcp.retransmitNow();
    }
  }

  /** How many messages TCP connections have in transit, by their receiver. */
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

  /** Over TCP a refusal always arrives: without it the sender would not know of a gap. */
  boolean carriesReset(Endpoint from, Endpoint to) {
    return tcp != null || isFree(from, to);
  }

  Resets resets() {
    return resets;
  }

  /** Sends a message; the sender's handler is running. */
  public void send(Endpoint from, NodeId to, Object message) {
    Endpoint receiver = directory.get(to);
    if (receiver == null && !to.machine().equals(to)) {
      sendAs(from, from.id(), to, message);
      return;
    }
    sent++;
    Tape tape = recorder.tape();
    if (tape != null) {
      tape.sent(recorder.current(), engine.now(), from.id(), to, type(message), message, sent);
    }
    if (receiver == null) {
      lost(from.id(), to, message, "unknown", sent);
    } else if (receiver == from) {
      dispatch(from, receiver, message, engine.now(), INTACT, 0);
    } else {
      transmit(from, to, receiver, message);
    }
  }

  /** The same where the sender or the receiver is an additional session of a client. */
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
    if (tcp != null) {
      tcp.socket(from, to).send(segment(from, to, message, route, who, ordinal));
    } else if (!link.isPlain || route.isNarrow() || !rules.isEmpty()) {
      transmitWithFaults(from, to, message, route, who, ordinal);
    } else if (happens(link.loss, Decision.LOSS, who, now, ordinal)) {
      lost(from.id(), to.id(), message, "lost", sent);
    } else {
      dispatch(
          from,
          to,
          message,
          now + route.distanceNanos() + delay(link, who, now, ordinal),
          INTACT,
          from.life());
    }
  }

  /** Over TCP whatever would lose a message delays it, and copies are discarded. */
  private TcpSocket.Segment segment(
      Endpoint from, Endpoint to, Object message, Route route, long who, int ordinal) {
    Link link = route.link();
    long now = engine.now();
    Optional<MessageRule.Interference> forced = interference(from, to, message);
    long bytes = route.isNarrow() ? Sized.of(message) : 0;
    long departure =
        bytes > 0 ? queues.departure(from.id(), to.id(), route, sent, bytes, now) : now;
    boolean corrupt =
        forced.filter(MessageRule.Interference::corrupt).isPresent()
            || happens(link.corrupt, Decision.CORRUPTION, who, now, ordinal);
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

  /** Draws how long a packet without a message takes that is sent now. */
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
    return isLost(link, who, now, ordinal)
        || (settings.checksums() && happens(link.corrupt, Decision.CORRUPTION, who, now, ordinal));
  }

  private long delay(Link link, long who, long now, int ordinal) {
    return link.latency.sample(choices.bits(Decision.DELAY, who, now, ordinal));
  }

  /** All that can befall a message; most need none of it but loss and delay. */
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
    if (isLost(link, who, now, ordinal)) {
      lost(from.id(), to.id(), message, "lost", sent);
      return;
    }
    long bytes = route.isNarrow() ? Sized.of(message) : 0;
    long departure =
        bytes > 0 ? queues.departure(from.id(), to.id(), route, sent, bytes, now) : now;
    if (departure == SendQueues.OVERFLOW) {
      lost(from.id(), to.id(), message, "overflow", sent);
      return;
    }
    long earliest = departure + route.distanceNanos();
    boolean corrupt =
        (forced.isPresent() && forced.get().corrupt())
            || happens(link.corrupt, Decision.CORRUPTION, who, now, ordinal);
    boolean isForcedCopy = forced.isPresent() && forced.get().copyAfterNanos() >= 0;
    boolean isCopied = happens(link.duplicate, Decision.DUPLICATE, who, now, ordinal);
    byte state = corrupt ? CORRUPT : isForcedCopy || isCopied ? UNRETURNABLE : INTACT;
    int lives = link.fifo ? lives(from, to) : from.life();
    long delay = delay(link, who, now, ordinal);
    long extra = forced.isPresent() ? forced.get().delayNanos() : 0;
    if (extra > 0) {
      held(sent, Tape.DELAYED);
    }
    long arrival = arrival(link, who, lives, earliest + delay + extra);
    if (bytes > 0) {
      lastQueuedArrival = Math.max(lastQueuedArrival, arrival);
    }
    dispatch(from, to, message, arrival, state, lives);
    if (isForcedCopy) {
      long again = arrival(link, who, lives, arrival + forced.get().copyAfterNanos());
      dispatch(from, to, message, again, state, lives);
    }
    if (isCopied) {
      long again = link.latency.sample(choices.bits(Decision.DUPLICATE_DELAY, who, now, ordinal));
      dispatch(from, to, message, arrival(link, who, lives, earliest + again), state, lives);
    }
  }

  private Route route(Endpoint from, Endpoint to) {
    Route route =
        uniform != null ? uniform : routes.between(kinds[from.index()], kinds[to.index()]);
    for (int i = 0; i < noises.size(); i++) {
      Noise noise = noises.get(i);
      if (noise.links().covers(from, to)) {
        route = route.under(noise);
      }
    }
    return route;
  }

  private Optional<MessageRule.Interference> interference(
      Endpoint from, Endpoint to, Object message) {
    for (int i = 0; i < rules.size(); i++) {
      Optional<MessageRule.Interference> judged = rules.get(i).judge(from, to, message);
      if (judged.isPresent()) {
        return judged;
      }
    }
    return Optional.empty();
  }

  private boolean isLost(Link link, long who, long now, int ordinal) {
    if (happens(link.loss, Decision.LOSS, who, now, ordinal)) {
      return true;
    }
    BurstLoss burst = link.burst;
    return burst != null
        && bursts.isBad(who, burst, now)
        && happens(burst.loss().value(), Decision.BURST_LOSS, who, now, ordinal);
  }

  private boolean happens(double share, Decision decision, long who, long now, int ordinal) {
    return share > 0 && Draws.chance(choices.bits(decision, who, now, ordinal), share);
  }

  /** On a connection nothing overtakes; a crash of either end makes a new connection. */
  private long arrival(Link link, long who, int lives, long time) {
    if (!link.fifo) {
      return time;
    }
    return lastArrivals.merge(Hash.combine(who, lives), time, Math::max);
  }

  /**
   * When the last message that is on its way over a connection or through a queue arrives, virtual
   * nanoseconds; what is sent now comes after it.
   */
  public long lastArrivalInOrder() {
    return LongStream.concat(
            lastArrivals.values().stream().mapToLong(Long::longValue),
            sockets().stream().mapToLong(TcpSocket::lastArrival))
        .reduce(lastQueuedArrival, Math::max);
  }

  /** Lives only grow, so their sum tells whether either end has crashed meanwhile. */
  private static int lives(Endpoint from, Endpoint to) {
    return from.life() + to.life();
  }

  private void dispatch(
      Endpoint from, Endpoint to, Object message, long time, byte state, int lives) {
    Event event = engine.schedule(time, this);
    event.subject = message;
    event.origin = addresses == null ? from.id() : addresses;
    event.originKey = from.key();
    event.destination = to;
    event.life = lives;
    event.cause = recorder.current();
    event.number = sent;
    event.code = state;
  }

  /** A message arrives. */
  @Override
  public void fire(Event event) {
    Endpoint to = destination(event);
    if (!isCalm && isStopped(event, to)) {
      return;
    }
    if (to.isUp()) {
      deliver(event, to);
    } else if (to.isRefusing()) {
      refuse(event, to);
    } else {
      undelivered(event, "down");
    }
  }

  void deliver(Event event, Endpoint to) {
    if (event.code != CORRUPT || takeAltered(event, to)) {
      to.arrive(event);
    }
  }

  private void refuse(Event event, Endpoint to) {
    undelivered(event, "refused");
    Endpoint from = directory.get(origin(event));
    Object origin = event.origin;
    Object message = event.subject;
    if (from == null || origin == null || message == null || event.code == CORRUPT) {
      return;
    }
    // On a fifo link a message of an earlier incarnation is dropped before, or unreturnable.
    if (event.life == from.life() || route(from, to).link().fifo) {
      if (event.code == UNRETURNABLE) {
        resets.reset(from, to, event.cause);
      } else {
        resets.refuse(from, to, origin, message, event.cause);
      }
    }
  }

  /** Does something on the way keep the message from arriving? */
  private boolean isStopped(Event event, Endpoint to) {
    Endpoint from = directory.get(origin(event));
    if (from == null || from == to) {
      return false;
    }
    if (queues.isUnsent(event.number)) {
      undelivered(event, "unsent");
      return true;
    }
    if (isCut(from, to)) {
      undelivered(event, "cut");
      return true;
    }
    if (isHeld(event, from, to)) {
      event.keep();
      return true;
    }
    if (anyFifo && event.life != lives(from, to) && route(from, to).link().fifo) {
      undelivered(event, "disconnected");
      return true;
    }
    return false;
  }

  private boolean isCut(Endpoint from, Endpoint to) {
    for (int i = 0; i < cuts.size(); i++) {
      if (cuts.get(i).covers(from, to)) {
        return true;
      }
    }
    return false;
  }

  private boolean isHeld(Event event, Endpoint from, Endpoint to) {
    for (int i = 0; i < clogs.size(); i++) {
      if (clogs.get(i).links.covers(from, to)) {
        clogs.get(i).held.add(event);
        held(event.number, Tape.CLOGGED);
        return true;
      }
    }
    return false;
  }

  /** With checksums an altered message is dropped; without, it arrives as another message. */
  private boolean takeAltered(Event event, Endpoint to) {
    Object message = event.subject;
    Optional<Object> altered = Optional.empty();
    if (!settings.checksums() && message != null) {
      long who = Hash.combine(event.originKey, to.key()) ^ Decision.CORRUPTION.key();
      long now = engine.now();
      long bits = choices.bits(Decision.CORRUPTION, who, now, ordinals.next(who, now));
      altered = Corruption.alter(message, bits);
    }
    if (altered.isEmpty()) {
      undelivered(event, "corrupt");
      return false;
    }
    event.subject = altered.get();
    return true;
  }

  private void undelivered(Event event, String why) {
    if (event.subject != null) {
      lost(origin(event), destination(event).id(), event.subject, why, event.number);
    }
  }

  void lost(NodeId from, NodeId to, Object message, String why, long number) {
    Tape tape = recorder.tape();
    if (tape != null) {
      long event = recorder.current();
      tape.lost(new TraceEntry.Lost(event, engine.now(), from, to, type(message), why, number));
    }
  }

  private static String type(Object message) {
    return Envelope.typeOf(message).getSimpleName();
  }

  void held(long message, String why) {
    Tape tape = recorder.tape();
    if (tape != null && message > 0) {
      tape.held(message, engine.now(), why);
    }
  }

  /**
   * Cuts links until {@link #mend} with the same filter. A link is cut while any filter covers it.
   */
  public void cut(LinkFilter links) {
    cuts.add(links);
    noticeCalm();
  }

  public void mend(LinkFilter links) {
    cuts.remove(links);
    noticeCalm();
  }

  /** Holds back what arrives over links until {@link #unclog} with the same filter. */
  public void clog(LinkFilter links) {
    clogs.add(new Clog(links));
    noticeCalm();
  }

  /**
   * Lets go what a clog holds, in the order in which it arrived and before what arrives just now.
   */
  public void unclog(LinkFilter links) {
    for (int i = 0; i < clogs.size(); i++) {
      Clog clog = clogs.get(i);
      if (clog.links == links) {
        clogs.remove(i);
        noticeCalm();
        release(clog);
        retransmitNow();
        return;
      }
    }
  }

  /**
   * From now on cuts and clogs last, and only on links that a filter covers: ending them one by one
   * ends nothing more. What is held back elsewhere goes on.
   */
  public void keep(LinkFilter links) {
    cuts.replaceAll(cut -> (a, b) -> cut.covers(a, b) && links.covers(a, b));
    List<Clog> before = List.copyOf(clogs);
    clogs.replaceAll(clog -> new Clog((a, b) -> clog.links.covers(a, b) && links.covers(a, b)));
    noticeCalm();
    before.forEach(this::release);
  }

  /** Does nothing cut or clog the link between two nodes, either way? */
  public boolean areConnected(Endpoint one, Endpoint other) {
    return isFree(one, other) && isFree(other, one);
  }

  private boolean isFree(Endpoint from, Endpoint to) {
    return !isCut(from, to)
        && (clogs.isEmpty() || clogs.stream().noneMatch(clog -> clog.links.covers(from, to)));
  }

  /** What it still covers is held back again when it arrives. */
  private void release(Clog clog) {
    for (Event event : clog.held) {
      engine.reschedule(event, engine.now(), engine.nextSequenceBeforeFaults());
    }
  }

  /** Most of the time nothing is in the way, and one look tells. */
  private void noticeCalm() {
    isCalm = cuts.isEmpty() && clogs.isEmpty() && !anyFifo && !queues.hasUnsent();
  }

  /** Adds noise; the newest on a link counts, setting by setting. */
  public void addNoise(Noise noise) {
    noises.add(noise);
  }

  public void removeNoise(Noise noise) {
    noises.remove(noise);
  }

  /** Adds a rule for single messages; the first that has an opinion decides. */
  public void addRule(MessageRule rule) {
    rules.add(rule);
  }

  public void removeRule(MessageRule rule) {
    rules.remove(rule);
  }

  /** Delivers a waiting message at once, before whatever else is due. */
  public void deliverNow(Event waiting) {
    Event event = engine.detached(this);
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

  /** How many endpoints are connected. */
  public int size() {
    return directory.size();
  }

  /** How many messages were sent. */
  public long sent() {
    return sent;
  }

  /** Who sent the message of an entry. */
  public static NodeId origin(Event event) {
    if (event.origin instanceof NodeId node) {
      return node;
    }
    if (event.origin instanceof Addresses ends) {
      return ends.machine();
    }
    throw new IllegalStateException("not a message");
  }

  /** Whom the message of an entry is meant for. */
  public static Endpoint destination(Event event) {
    if (event.destination instanceof Endpoint endpoint) {
      return endpoint;
    }
    throw new IllegalStateException("not a message");
  }
}
