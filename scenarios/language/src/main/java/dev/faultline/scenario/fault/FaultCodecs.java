package dev.faultline.scenario.fault;

import dev.faultline.fault.LinkEnd;
import dev.faultline.fault.Target;
import dev.faultline.scenario.form.Codec;
import dev.faultline.scenario.form.Codecs;
import dev.faultline.scenario.form.EnumCodec;
import dev.faultline.scenario.form.RecordCodec;
import java.util.List;
import java.util.function.Function;

/**
 * The codecs that faults share, for targets, links and message types.
 *
 * @param all the codecs of the scenario
 * @param nodes the target of faults that also apply to clients, such as crashes and pauses
 * @param servers the target of faults that apply only to servers
 * @param message the name of a message type
 * @param lieNames what a traitor can send; empty if unknown
 */
record FaultCodecs(
    Codecs all,
    Codec<Target> nodes,
    Codec<Target> servers,
    Codec<String> message,
    List<String> lieNames) {
  static FaultCodecs of(List<String> messages, List<String> lieNames, Codecs codecs) {
    return new FaultCodecs(
        codecs,
        TargetCodec.nodes(codecs),
        TargetCodec.servers(codecs),
        messages.isEmpty() ? Codecs.TEXT : EnumCodec.of(messages),
        lieNames);
  }

  /** Returns the codec for an effect whose only key is {@code target}. */
  <E> Codec<E> targetOnly(
      Codec<Target> target, Function<Target, E> effect, Function<E, Target> targetOf) {
    return all.record(EffectKeys.TargetOnly.class)
        .with("target", target)
        .as(
            keys -> effect.apply(keys.target()),
            written -> new EffectKeys.TargetOnly(targetOf.apply(written)));
  }

  /** Returns the codec for a record whose {@code target} is servers. */
  <K extends Record> RecordCodec<K> targeted(Class<K> keys) {
    return all.record(keys).with("target", servers);
  }

  /** Returns the codec for a record whose {@code from} and {@code to} are nodes or targets. */
  <K extends Record> RecordCodec<K> between(Class<K> keys) {
    return all.record(keys).with("from", new LinkEndCodec(all)).with("to", new LinkEndCodec(all));
  }

  /** Like {@link #between}, but an omitted side means all nodes. */
  <K extends Record> RecordCodec<K> anyBetween(Class<K> keys) {
    return between(keys).orElse("from", LinkEnd.any()).orElse("to", LinkEnd.any());
  }

  /** Returns the codec for a record that selects individual messages. */
  <K extends Record> RecordCodec<K> messages(Class<K> keys) {
    return anyBetween(keys)
        .with("message", message)
        .with("count", Codecs.count(1, Integer.MAX_VALUE))
        .orElse("count", 1);
  }
}
