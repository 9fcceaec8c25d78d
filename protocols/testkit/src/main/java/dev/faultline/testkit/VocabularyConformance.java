package dev.faultline.testkit;

import static org.assertj.core.api.Assertions.assertThat;

import dev.faultline.fault.Target;
import dev.faultline.simulation.Protocol;
import dev.faultline.simulation.Tier;
import dev.faultline.simulation.TierNames;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.CommonConfigKey;
import dev.faultline.values.ConfigAnnotationValidator;
import dev.faultline.values.PlainUnit;
import dev.faultline.values.PropertySection;
import dev.faultline.values.RecordShape;
import java.lang.reflect.RecordComponent;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.ServiceLoader;
import java.util.regex.Pattern;
import org.apiguardian.api.API;

/** Checks that protocols follow the vocabulary that scenarios have in common. */
@API(status = API.Status.STABLE)
public final class VocabularyConformance {
  private static final Pattern KEY_WITH_UNIT =
      Pattern.compile(
          ".*([._](ms|secs?|seconds|minutes|hours)|[a-z](Ms|Millis|Seconds|Minutes|Hours))");

  /** A property section infers the unit of these keys. */
  private static final Pattern PROPERTY_WITH_UNIT =
      Pattern.compile(".*[.](ms|seconds|minutes|hours)");

  private static final Pattern REPAIR_PERIOD =
      Pattern.compile("(?i).*(repair|anti.?entropy|scrub|scan).*(interval|period|every).*");

  private final List<String> violations = new ArrayList<>();

  private VocabularyConformance() {}

  /** Fails with a list of all violations unless every protocol on the class path conforms. */
  public static void assertInstalledProtocolsConform() {
    List<Protocol<?>> installed = new ArrayList<>();
    ServiceLoader.load(Protocol.class).forEach(installed::add);
    assertThat(installed).as("the protocols on the class path").isNotEmpty();
    assertThat(installed.stream().flatMap(protocol -> violations(protocol).stream()))
        .as("violations of the common vocabulary")
        .isEmpty();
  }

  /** Returns a line for each rule that a protocol breaks, which says what to change. */
  public static <C extends Record> List<String> violations(Protocol<C> protocol) {
    VocabularyConformance check = new VocabularyConformance();
    check.violations.addAll(ConfigAnnotationValidator.errors(protocol.defaults().getClass()));
    // The other rules read the annotations.
    if (check.violations.isEmpty()) {
      check.tiers(protocol);
      check.commonKeys(protocol.defaults().getClass());
      check.section("", protocol.defaults());
      check.violations.addAll(PlacementConformance.violations(protocol));
    }
    return check.violations.stream().map(line -> protocol.name() + ": " + line).toList();
  }

  private void tiers(Protocol<?> protocol) {
    for (String name : TierNames.of(protocol).keySet()) {
      if (!Target.Group.isFree(name)) {
        violations.add(
            "the tier "
                + name
                + " cannot be a fault target; its name must be a lower-case word that no built-in target has");
      }
    }
    List<Tier> tiers = protocol.tiers();
    protocol
        .tierAliases()
        .forEach((alias, tier) -> {
          if (!tiers.contains(tier) || tiers.stream().map(Tier::name).anyMatch(alias::equals)) {
            violations.add("the tier alias " + alias + " must be a new name of one of the tiers");
          }
        });
  }

  private void commonKeys(Class<?> config) {
    AcceptedConfigKeys declared = AcceptedConfigKeys.of(config);
    for (String key : declared.components().keySet()) {
      CommonConfigKey.meantBy(key)
          .map(CommonConfigKey::key)
          .filter(common -> !declared.accepts(common))
          .ifPresent(common ->
              violations.add(
                  key
                      + " is called "
                      + common
                      + " in other protocols; add @Alias(\""
                      + common
                      + "\")"));
    }
  }

  private void section(String prefix, Record defaults) {
    AcceptedConfigKeys declared = AcceptedConfigKeys.of(defaults.getClass());
    if (defaults instanceof PropertySection
        && declared.ignoredKeys().isEmpty()
        && declared.ignoredPrefixes().isEmpty()) {
      violations.add(
          prefix + "* mirrors a real system, whose other keys must be listed in @NotSimulated");
    } else if (!(defaults instanceof PropertySection)
        && prefix.isEmpty()
        && declared.ignoredKeys().isEmpty()
        && declared.ignoredPrefixes().isEmpty()) {
      declared.components().keySet().stream()
          .filter(key -> key.contains("_"))
          .findFirst()
          .ifPresent(key ->
              violations.add(
                  key
                      + " is spelt like the key of a real system, whose other keys must be listed in @NotSimulated"));
    }
    RecordShape shape = RecordShape.of(defaults.getClass());
    for (int i = 0; i < shape.size(); i++) {
      String path = prefix + shape.key(i);
      if (isDuration(shape.components().get(i))) {
        duration(path, defaults, i);
      }
      Optional<Record> usual = shape.sectionDefaults(i);
      if (usual.isPresent() && usual.get().getClass() != defaults.getClass()) {
        section(path + ".", shape.section(defaults, i).orElse(usual.get()));
      }
    }
  }

  private static boolean isDuration(RecordComponent component) {
    return component.getType() == Duration.class
        || (component.getType() == Optional.class
            && component.getGenericType().getTypeName().endsWith("<java.time.Duration>"));
  }

  private void duration(String path, Record defaults, int index) {
    RecordShape shape = RecordShape.of(defaults.getClass());
    String key = shape.key(index);
    boolean takesNumbers =
        shape.components().get(index).isAnnotationPresent(PlainUnit.class)
            || (defaults instanceof PropertySection && PROPERTY_WITH_UNIT.matcher(key).matches());
    if (KEY_WITH_UNIT.matcher(key).matches() && !takesNumbers) {
      violations.add(path + " names its unit, so it must take a plain number; add @PlainUnit");
    }
    Duration week = Duration.ofDays(7);
    if (REPAIR_PERIOD.matcher(key).matches()
        && shape
            .with(defaults, index, shape.type(index) == Duration.class ? week : Optional.of(week))
            .isEmpty()) {
      violations.add(path + " must allow a weekly repair, 7d");
    }
  }
}
