package dev.faultline.trace;

/** A fact whose kind the scenario defines. Triggers and coverage use its name, not its class. */
public interface ScenarioDefinedFact extends Fact {

  String name();
}
