package dev.faultline.trace;

/** A fact whose kind the scenario defines. Triggers and coverage use its name, not its class. */
public interface NamedFact extends Fact {

  String name();
}
