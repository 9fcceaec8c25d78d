package dev.faultline.scenario.fault;

import dev.faultline.fault.Target;
import dev.faultline.scenario.form.EnumForm;
import dev.faultline.scenario.form.Form;
import dev.faultline.scenario.form.Forms;
import dev.faultline.scenario.form.RecordForm;
import java.util.List;
import java.util.function.Function;

/**
 * What the forms of faults have in common: whom they hit, which links and which messages.
 *
 * @param all the forms of the scenario
 * @param nodes any machine can stop, freeze and have a wrong clock
 * @param servers most else happens to servers
 * @param message the name of a message
 */
record FaultForms(Forms all, Form<Target> nodes, Form<Target> servers, Form<String> message) {
  /**
   * Those of a scenario.
   *
   * @param messages the names of the protocol's messages; empty for any
   */
  static FaultForms of(List<String> messages, Forms forms) {
    return new FaultForms(
        forms,
        TargetForm.nodes(forms),
        TargetForm.servers(forms),
        messages.isEmpty() ? Forms.TEXT : EnumForm.of(messages));
  }

  /** Nothing but a target. */
  <E> Form<E> hit(Form<Target> target, Function<Target, E> effect, Function<E, Target> whom) {
    return all.record(EffectKeys.Hit.class)
        .with("target", target)
        .as(hit -> effect.apply(hit.target()), made -> new EffectKeys.Hit(whom.apply(made)));
  }

  /** Keys with servers as their {@code target}. */
  <K extends Record> RecordForm<K> targeted(Class<K> keys) {
    return all.record(keys).with("target", servers);
  }

  /** Keys with nodes as {@code from} and {@code to}. */
  <K extends Record> RecordForm<K> between(Class<K> keys) {
    return all.record(keys).with("from", all.nodes()).with("to", all.nodes());
  }

  /** The same, and what is left out means all nodes. */
  <K extends Record> RecordForm<K> anyBetween(Class<K> keys) {
    return between(keys).orElse("from", List.of()).orElse("to", List.of());
  }

  /** Keys that choose single messages. */
  <K extends Record> RecordForm<K> messages(Class<K> keys) {
    return anyBetween(keys)
        .with("message", message)
        .with("count", Forms.count(1, Integer.MAX_VALUE))
        .orElse("count", 1);
  }
}
