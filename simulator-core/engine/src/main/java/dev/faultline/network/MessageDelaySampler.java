package dev.faultline.network;

import dev.faultline.random.Choices;
import dev.faultline.random.Decision;
import dev.faultline.random.Ordinals;
import dev.faultline.random.Sampler;
import dev.faultline.trace.TypeName;
import dev.faultline.values.Hash;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;

/** Draws the {@linkplain MessageDelay delays by message type}. */
final class MessageDelaySampler {
  private final Map<String, Sampler> byType = new HashMap<>();
  private final List<MessageDelay> delays;

  /** The types with a delay that were sent; never iterated. */
  private final Set<String> sent = new HashSet<>();

  private final Choices choices;
  private final Ordinals ordinals;

  MessageDelaySampler(List<MessageDelay> delays, Choices choices, Ordinals ordinals) {
    this.delays = delays;
    this.choices = choices;
    this.ordinals = ordinals;
    for (MessageDelay delay : delays) {
      Sampler sampler = delay.by().sampler();
      delay.messages().forEach(type -> byType.put(type, sampler));
    }
  }

  long nanos(Endpoint from, Endpoint to, Object message, long now) {
    TypeName type =
        message instanceof NamedMessage named
            ? TypeName.of(named.typeName())
            : TypeName.of(Envelope.typeOf(message));
    Sampler sampler = byType.get(type.name());
    if (sampler == null) {
      return 0;
    }
    sent.add(type.name());
    // With the type in its key, the draw is independent of that of the link's latency.
    long who = Hash.combine(Hash.combine(from.key(), to.key()), type.key());
    return sampler.sample(choices.bits(Decision.DELAY, who, now, ordinals.next(who, now)));
  }

  IdleDelays idle() {
    return new IdleDelays(
        delays.stream()
            .filter(each -> each.messages().stream().noneMatch(sent::contains))
            .toList());
  }
}
