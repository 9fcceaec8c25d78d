package dev.faultline.scenario.fault;

import dev.faultline.fault.Target;
import dev.faultline.scenario.form.EnumForm;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.RecordForm;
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
record FaultForms(
    Forms all,
    Form<Target> nodes,
    Form<Target> servers,
    Form<String> message,
    List<String> lieNames) {
  static FaultForms of(List<String> messages, List<String> lieNames, Forms forms) {
    return new FaultForms(
        forms,
        TargetCodec.nodes(forms),
        TargetCodec.servers(forms),
        messages.isEmpty() ? Forms.TEXT : EnumForm.of(messages),
        lieNames);
  }

  /** Returns the codec for an effect whose only key is {@code target}. */
  <E> Form<E> targetOnly(
      Form<Target> target, Function<Target, E> effect, Function<E, Target> targetOf) {
    return all.record(EffectKeys.TargetOnly.class)
        .with("target", target)
        .as(
            keys -> effect.apply(keys.target()),
            written -> new EffectKeys.TargetOnly(targetOf.apply(written)));
  }

  /** Returns the codec for a record whose {@code target} is servers. */
  <K extends Record> RecordForm<K> targeted(Class<K> keys) {
    return all.record(keys).with("target", servers);
  }

  /** Returns the codec for a record whose {@code from} and {@code to} are nodes. */
  <K extends Record> RecordForm<K> between(Class<K> keys) {
    return all.record(keys).with("from", all.nodes()).with("to", all.nodes());
  }

  /** Like {@link #between}, but an omitted side means all nodes. */
  <K extends Record> RecordForm<K> anyBetween(Class<K> keys) {
    return between(keys).orElse("from", List.of()).orElse("to", List.of());
  }

  /** Returns the codec for a record that selects individual messages. */
  <K extends Record> RecordForm<K> messages(Class<K> keys) {
    return anyBetween(keys)
        .with("message", message)
        .with("count", Forms.count(1, Integer.MAX_VALUE))
        .orElse("count", 1);
  }
}
