package dev.faultline.protocols.balancer.policy;

import dev.faultline.protocols.hashing.Maglev;
import dev.faultline.protocols.hashing.Modulo;
import dev.faultline.protocols.hashing.Rendezvous;
import dev.faultline.protocols.hashing.Ring;
import java.util.Locale;

/** The policies that come with the program and go by keys. */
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

  /** A provider for one system, whose policies share their tables. */
  public PolicyProvider provider() {
    return new Provider(this, new Tables());
  }

  private record Provider(HashingPolicy policy, Tables tables) implements PolicyProvider {
    @Override
    public String word() {
      return policy.word();
    }

    @Override
    public boolean goesByKey() {
      return true;
    }

    @Override
    public Policy create(PolicySettings settings) {
      HashSettings hashing = settings.hashing().orElse(HashSettings.DEFAULT);
      return switch (policy) {
        case RING -> new KeyOwner(tables.of(Ring::new, hashing.points()));
        case MAGLEV -> new KeyOwner(tables.of(Maglev::new, hashing.tableSize()));
        case RENDEZVOUS -> new KeyOwner(tables.of((members, size) -> new Rendezvous(members), 0));
        case BOUNDED_LOADS ->
            new BoundedLoads(tables.of(Ring::new, hashing.points()), hashing.balanceFactor());
        case MODULO -> new KeyOwner(new PerList<>(hosts -> new Modulo(hosts.size())));
        case STICKY -> new Sticky(hashing.sessions());
      };
    }
  }
}
