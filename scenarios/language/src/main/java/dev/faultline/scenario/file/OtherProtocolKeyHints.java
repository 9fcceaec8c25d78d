package dev.faultline.scenario.file;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.tree.Tree;
import dev.faultline.values.AcceptedConfigKeys;
import dev.faultline.values.CommonConfigKey;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.stream.Stream;

/** Explains an unknown setting by the keys of the other installed protocols. */
final class OtherProtocolKeyHints {
  private static final int MAX_NAMED = 3;

  private final String protocol;
  private final Map<String, Class<?>> configs = new LinkedHashMap<>();

  OtherProtocolKeyHints(String protocol, Protocols protocols) {
    this.protocol = protocol;
    for (String name : protocols.names()) {
      ScenarioLoader.configClass(protocols.guarded(name))
          .ifPresent(type -> configs.put(name, type));
    }
  }

  /** Returns the protocol's own key for what a key, or one inside its value, means elsewhere. */
  Optional<String> equivalent(Tree.Entry entry) {
    Stream<String> inner =
        entry.value() instanceof Tree.Mapping section
            ? section.entries().stream().map(each -> entry.key() + "." + each.key())
            : Stream.empty();
    // A section such as Kafka's groups is not the number that has this key in another protocol.
    Stream<String> itself =
        Stream.of(entry.key())
            .filter(key ->
                !(entry.value() instanceof Tree.Mapping)
                    || CommonConfigKey.meantBy(key).isPresent());
    return Stream.concat(itself, inner)
        .flatMap(word ->
            candidates(word)
                .filter(key -> accepts(protocol, key))
                .map(key -> "in " + protocol + ", " + word + " is called " + key))
        .findFirst();
  }

  /**
   * Returns the keys that may mean the same as a word. A common key is not translated into another
   * protocol's own key, such as {@code round}, which may mean something else here.
   */
  private Stream<String> candidates(String word) {
    Optional<CommonConfigKey> common = CommonConfigKey.meantBy(word);
    if (common.isEmpty()) {
      return synonyms(word);
    }
    Stream<String> own = ownKeys().filter(key -> CommonConfigKey.meantBy(key).equals(common));
    return Stream.concat(Stream.of(common.get().key()), own);
  }

  private Stream<String> ownKeys() {
    return Optional.ofNullable(configs.get(protocol)).stream()
        .flatMap(config -> AcceptedConfigKeys.of(config).components().keySet().stream());
  }

  /** Says what to write for a key with a common meaning, for which this protocol has no setting. */
  Optional<String> withoutEquivalent(String key) {
    // Other protocols' own keys, such as groups and window, have further meanings.
    return CommonConfigKey.meantBy(key)
        .or(() ->
            Optional.of(CommonConfigKey.REPLICAS)
                .filter(replicas -> synonyms(key).anyMatch(replicas.key()::equals)))
        .filter(common -> ownKeys().noneMatch(common::isPartOf))
        .map(common ->
            protocol + " has no setting for the " + common.meaning() + "; " + advice(common));
  }

  private String advice(CommonConfigKey lacking) {
    return switch (lacking) {
      case REPLICAS -> "system.nodes sets the number of servers";
      case CLIENT_RETRY -> "workload.timeout sets how long a client waits for an operation";
      case RECOVER_WITHIN -> "the check timeToRecover limits it";
      case BACKOFF ->
          accepts(protocol, CommonConfigKey.CLIENT_RETRY.key())
              ? "clientRetry sets how long a client waits for a response"
              : "omit the key";
      default -> "omit the key";
    };
  }

  /** Returns the protocols that have a key for which this one has no equivalent. */
  Optional<String> owners(String key) {
    List<String> owners =
        configs.entrySet().stream()
            .filter(other ->
                accepts(other.getKey(), key)
                    || AcceptedConfigKeys.of(other.getValue()).ignores(key))
            .map(Map.Entry::getKey)
            .toList();
    if (owners.isEmpty()) {
      return Optional.empty();
    }
    String named = String.join(", ", owners.subList(0, Math.min(owners.size(), MAX_NAMED)));
    return Optional.of(
        "it is a setting of "
            + named
            + (owners.size() > MAX_NAMED ? " and others" : "")
            + ", but not of "
            + protocol);
  }

  /** Returns the other names that a word has in any protocol, the common one first. */
  private Stream<String> synonyms(String word) {
    Stream<String> declared =
        configs.values().stream()
            .map(AcceptedConfigKeys::of)
            .flatMap(
                keys -> keys.aliases().stream().map(spelling -> namesOf(spelling.setting(), keys)))
            .filter(names -> names.contains(word))
            .flatMap(List::stream);
    return Stream.concat(
        CommonConfigKey.meantBy(word).map(CommonConfigKey::key).stream(), declared);
  }

  private static List<String> namesOf(String setting, AcceptedConfigKeys keys) {
    Stream<String> aliases =
        keys.aliases().stream()
            .filter(spelling -> spelling.setting().equals(setting))
            .map(AcceptedConfigKeys.Spelling::alias);
    return Stream.of(aliases, Stream.of(setting), keys.steps(setting).stream().skip(1))
        .flatMap(names -> names)
        .toList();
  }

  private boolean accepts(String owner, String key) {
    Class<?> config = configs.get(owner);
    return config != null && AcceptedConfigKeys.of(config).accepts(key);
  }
}
