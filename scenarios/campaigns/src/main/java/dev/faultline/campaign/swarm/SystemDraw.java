package dev.faultline.campaign.swarm;

import dev.faultline.random.Distribution;
import dev.faultline.random.Luck;
import dev.faultline.scenario.FuzzSection;
import dev.faultline.scenario.Possible;
import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.SystemSection;
import dev.faultline.simulation.Deployment;
import dev.faultline.simulation.Timeout;
import dev.faultline.values.DurationRange;
import dev.faultline.values.NodeId;
import dev.faultline.values.RecordShape;
import dev.faultline.values.Varied;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.Comparator;
import java.util.Map;
import java.util.Optional;
import java.util.SortedMap;
import java.util.TreeMap;

/**
 * Draws the servers and their settings. What the protocol refuses is drawn again, a few times; then
 * that part stays as the scenario has it.
 */
final class SystemDraw {
  private static final int ATTEMPTS = 8;

  /** A timeout is longer than so many round trips, which leaves time to serve the request. */
  private static final int LEAST_ROUND_TRIPS = 2;

  /** How often servers can be upgraded to settings of their own. */
  private static final double UPGRADABLE = 0.25;

  /** How often settings are drawn that the scenario omits. */
  private static final double FILLED = 0.7;

  private final Protocols protocols;
  private final FuzzSection fuzz;

  SystemDraw(Protocols protocols, FuzzSection fuzz) {
    this.protocols = protocols;
    this.fuzz = fuzz;
  }

  SystemSection draw(SystemSection base, boolean keepsNodes, Luck luck) {
    SystemSection sized = keepsNodes ? base : withNodes(base, luck.at("nodes"));
    SystemSection configured = withConfig(sized, luck.at("config"));
    SystemSection filled = withOmitted(configured, Usual.of(base.config()), luck.at("omitted"));
    return withServiceTime(withUpgrade(filled, luck.at("upgrade")), luck.at("serviceTime"));
  }

  /** For most seeds, some of the settings that a scenario seldom states. */
  private SystemSection withOmitted(SystemSection base, Usual pace, Luck luck) {
    if (!luck.chance(FILLED)) {
      return base;
    }
    OmittedDraw omitted = new OmittedDraw(base.firstTier(), pace);
    RecordShape shape = RecordShape.of(base.config().getClass());
    RecordComponent[] components = base.config().getClass().getRecordComponents();
    SystemSection drawn = base;
    for (int i = 0; i < shape.size(); i++) {
      int setting = i;
      SystemSection before = drawn;
      Object value = shape.read(before.config(), i);
      if (value != null && !isStated(base, i)) {
        Object other =
            omitted.draw(
                value,
                components[i].getGenericType(),
                tried -> with(before, setting, tried).isPresent(),
                luck.at(shape.name(i)));
        drawn = other.equals(value) ? before : with(before, i, other).orElse(before);
      }
    }
    return drawn;
  }

  /**
   * For some seeds, something to upgrade servers to: for a while they differ in whatever settings
   * may differ then. Waits stay, for a system promises progress by those that all servers have; so
   * do sections, which have waits inside.
   */
  private SystemSection withUpgrade(SystemSection base, Luck luck) {
    if (base.upgrade().isPresent() || fuzz.faults().isPresent() || !luck.chance(UPGRADABLE)) {
      return base;
    }
    SystemSection drawn = base.withUpgrade(Optional.of(base.config()));
    RecordShape shape = RecordShape.of(base.config().getClass());
    for (Map.Entry<Integer, Object> setting : wanted(base, luck).entrySet()) {
      Object value = setting.getValue();
      if (!(value instanceof Duration || value instanceof DurationRange)
          && shape.sectionDefaults(setting.getKey()).isEmpty()) {
        drawn = upgraded(drawn, setting.getKey(), value).orElse(drawn);
      }
    }
    return drawn.upgrade().equals(Optional.of(base.config())) ? base : drawn;
  }

  /** The system with one setting of upgraded servers changed; empty when the protocol refuses. */
  private Optional<SystemSection> upgraded(SystemSection system, int setting, Object value) {
    Record config = system.upgrade().orElseThrow();
    return RecordShape.of(config.getClass())
        .with(config, setting, value)
        .map(changed -> system.withUpgrade(Optional.of((Record) changed)))
        .filter(this::works);
  }

  private SystemSection withNodes(SystemSection base, Luck luck) {
    Possible<Integer> nodes = fuzz.nodes().orElse(Usual.NODES);
    for (int attempt = 0; attempt < ATTEMPTS; attempt++) {
      int count = Spread.draw(nodes, luck.at("attempt", attempt));
      int spares = spares(base, luck.at("spares"));
      SystemSection drawn = base.resized(count, spares);
      if (works(drawn)) {
        return drawn;
      }
    }
    return base;
  }

  private int spares(SystemSection base, Luck luck) {
    boolean orders = protocols.deploy(base).administrator().isPresent();
    return orders ? Spread.draw(Usual.SPARES, luck) : base.spares().size();
  }

  private boolean works(SystemSection system) {
    try {
      protocols.check(system);
      return true;
    } catch (IllegalArgumentException refused) {
      return false;
    }
  }

  private SystemSection withServiceTime(SystemSection base, Luck luck) {
    Usual usual = Usual.of(base.config());
    Possible<Duration> possible =
        fuzz.serviceTime().orElseGet(() -> usual.serviceTime(clientPatience(base)));
    Duration time = Spread.draw(possible, luck);
    Optional<Distribution> service =
        time.isZero() ? Optional.empty() : Optional.of(Shapes.around(time, luck.at("shape")));
    return base.withServiceTime(service);
  }

  /** How long clients wait for an answer before they ask again; empty when none does. */
  private Optional<Duration> clientPatience(SystemSection system) {
    return protocols.deploy(system).timeouts().stream()
        .filter(timeout -> timeout.waiting() == Timeout.Waiting.CLIENTS)
        .map(Timeout::longest)
        .min(Comparator.naturalOrder());
  }

  private SystemSection withConfig(SystemSection base, Luck luck) {
    SystemSection drawn = base;
    SortedMap<Integer, Object> wanted = wanted(base, luck);
    // A setting may be possible only once another has changed: those refused get a second chance.
    for (int round = 0; round < 2; round++) {
      SortedMap<Integer, Object> refused = new TreeMap<>();
      for (Map.Entry<Integer, Object> setting : wanted.entrySet()) {
        Optional<SystemSection> changed = with(drawn, setting.getKey(), setting.getValue());
        if (setting.getValue() instanceof Duration
            && !isStated(base, setting.getKey())
            && waitsLongEnough(drawn)) {
          changed = changed.filter(this::waitsLongEnough);
        }
        if (changed.isEmpty()) {
          refused.put(setting.getKey(), setting.getValue());
        }
        drawn = changed.orElse(drawn);
      }
      wanted = refused;
    }
    return drawn;
  }

  /**
   * Waits are drawn shorter than the scenario has them. Where one is then over before an answer can
   * come, even in the recovery phase, nothing succeeds, and that is no bug.
   */
  private boolean waitsLongEnough(SystemSection system) {
    Deployment<?> deployment = protocols.deploy(system);
    Duration least = deployment.recovery().latency().longest().multipliedBy(2L * LEAST_ROUND_TRIPS);
    return deployment.timeouts().stream()
        .allMatch(timeout -> timeout.longest().compareTo(least) > 0);
  }

  /** Does the section {@code fuzz} say what a setting may be? */
  private boolean isStated(SystemSection system, int setting) {
    String key = RecordShape.of(system.config().getClass()).key(setting);
    return fuzz.config().filter(stated -> stated.containsKey(key)).isPresent();
  }

  private SortedMap<Integer, Object> wanted(SystemSection base, Luck luck) {
    Record config = base.config();
    RecordShape shape = RecordShape.of(config.getClass());
    SettingDraw usually = new SettingDraw(base.nodes(), luck);
    SortedMap<String, Possible<?>> stated = fuzz.config().orElseGet(TreeMap::new);
    SortedMap<Integer, Object> wanted = new TreeMap<>();
    for (int i = 0; i < shape.size(); i++) {
      Object value = shape.read(config, i);
      Luck own = luck.at(shape.name(i));
      Possible<?> possible = stated.get(shape.key(i));
      if (possible != null) {
        Object drawn = Spread.draw(possible, own);
        boolean bare = value instanceof Optional && !(drawn instanceof Optional);
        wanted.put(i, bare ? Optional.of(drawn) : drawn);
      } else if (Optional.empty().equals(value)
          && shape.sectionDefaults(i).orElse(null) instanceof Varied defaults) {
        wanted.put(i, usually.drawSection(defaults, own));
      } else if (value != null && shape.isListOf(NodeId.class, i)) {
        wanted.put(i, usually.drawServers(value, own));
      } else if (value != null) {
        wanted.put(i, usually.draw(value, own));
      }
    }
    return wanted;
  }

  /** The system with one setting changed; empty when the protocol refuses it. */
  private Optional<SystemSection> with(SystemSection system, int setting, Object value) {
    Record config = system.config();
    return RecordShape.of(config.getClass())
        .with(config, setting, value)
        .map(changed -> system.withConfig((Record) changed))
        .filter(this::works);
  }
}
