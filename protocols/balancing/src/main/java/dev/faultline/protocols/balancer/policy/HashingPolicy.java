package dev.faultline.protocols.balancer.policy;

import dev.faultline.protocols.hashing.Maglev;
import dev.faultline.protocols.hashing.Modulo;
import dev.faultline.protocols.hashing.Rendezvous;
import dev.faultline.protocols.hashing.Ring;
import java.util.List;
import java.util.Locale;

/** The built-in policies that route by key. */
public enum HashingPolicy {
  RING,
  MAGLEV,
  RENDEZVOUS,
  BOUNDED_LOADS,
  MODULO,
  STICKY;

  public String word() {
    return name().toLowerCase(Locale.ROOT).replace('_', '-');
  }

  /** Returns a provider for one deployment, whose policies share their lookup tables. */
  public PolicyProvider provider() {
    return builtIn();
  }

  BuiltInPolicy builtIn() {
    return new Provider(this, new KeyPlacementCache());
  }

  private record Provider(HashingPolicy policy, KeyPlacementCache tables) implements BuiltInPolicy {
    @Override
    public String word() {
      return policy.word();
    }

    @Override
    public boolean goesByKey() {
      return true;
    }

    @Override
    public List<Setting> settings() {
      return switch (policy) {
        case RING -> List.of(Setting.WEIGHTS, Setting.POINTS);
        case MAGLEV -> List.of(Setting.WEIGHTS, Setting.TABLE_SIZE);
        case RENDEZVOUS -> List.of(Setting.WEIGHTS);
        case BOUNDED_LOADS -> List.of(Setting.WEIGHTS, Setting.POINTS, Setting.BALANCE_FACTOR);
        case MODULO -> List.of();
        case STICKY -> List.of(Setting.WEIGHTS, Setting.SESSIONS);
      };
    }

    @Override
    public Policy create(PolicySettings settings) {
      HashSettings hashing = settings.hashing().orElse(HashSettings.DEFAULT);
      return switch (policy) {
        case RING -> new KeyHashPolicy(tables.of(Ring::new, hashing.points()));
        case MAGLEV -> new KeyHashPolicy(tables.of(Maglev::new, hashing.tableSize()));
        case RENDEZVOUS ->
            new KeyHashPolicy(tables.of((members, size) -> new Rendezvous(members), 0));
        case BOUNDED_LOADS ->
            new BoundedLoadConsistentHash(
                tables.of(Ring::new, hashing.points()), hashing.balanceFactor());
        case MODULO -> new KeyHashPolicy(new PerList<>(hosts -> new Modulo(hosts.size())));
        case STICKY -> new StickySessions(hashing.sessions());
      };
    }
  }
}
