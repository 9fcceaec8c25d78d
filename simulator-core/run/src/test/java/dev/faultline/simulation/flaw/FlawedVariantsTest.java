package dev.faultline.simulation.flaw;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class FlawedVariantsTest {
  private final List<String> differing = new ArrayList<>();

  /** A few rules: two that decide, one of them with the help of the other, and one that acts. */
  static class Rules {
    boolean mayEnter(int age) {
      return isGrown(age);
    }

    boolean isGrown(int age) {
      return age >= 18;
    }

    void greet(Runnable action) {
      action.run();
    }

    int unasked() {
      return 1;
    }
  }

  static class GrowsEarly extends Rules {
    @Override
    boolean isGrown(int age) {
      return age >= 16;
    }
  }

  static class StaysSilent extends Rules {
    @Override
    void greet(Runnable action) {}
  }

  static class Other extends Rules {
    @Override
    int unasked() {
      return 2;
    }
  }

  static class Comparing extends Rules {
    private final FlawedVariants<Rules> variants;

    Comparing(FlawedVariants<Rules> variants) {
      this.variants = variants.comparedBy(Comparing.class);
    }

    @Override
    boolean isGrown(int age) {
      return variants.compare("isGrown", super.isGrown(age), rules -> rules.isGrown(age));
    }

    @Override
    void greet(Runnable action) {
      variants.differAt("greet");
      super.greet(action);
    }
  }

  private Rules comparing(Map<String, Rules> flawed) {
    return new Comparing(new FlawedVariants<>(Rules.class, new TreeMap<>(flawed), differing::add));
  }

  @Test
  @DisplayName("the correct rule decides; a variant that would decide otherwise is told, once")
  void compares() {
    Rules rules = comparing(Map.of("early", new GrowsEarly()));
    assertThat(rules.mayEnter(20)).isTrue();
    assertThat(rules.mayEnter(15)).isFalse();
    assertThat(differing).isEmpty();
    assertThat(rules.mayEnter(17)).isFalse();
    assertThat(rules.mayEnter(17)).isFalse();
    assertThat(differing).containsExactly("early");
  }

  @Test
  @DisplayName("a rule that acts does so once; all of its variants may differ from then on")
  void acts() {
    Rules rules = comparing(Map.of("silent", new StaysSilent(), "early", new GrowsEarly()));
    assertThat(differing).isEmpty();
    List<String> greetings = new ArrayList<>();
    rules.greet(() -> greetings.add("hello"));
    assertThat(greetings).containsExactly("hello");
    assertThat(differing).containsExactly("silent");
  }

  @Test
  @DisplayName("a variant of a rule that nobody compares may differ from the start")
  void unasked() {
    comparing(Map.of("other", new Other(), "early", new GrowsEarly()));
    assertThat(differing).containsExactly("other");
  }
}
