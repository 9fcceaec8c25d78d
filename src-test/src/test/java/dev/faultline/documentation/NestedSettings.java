package dev.faultline.documentation;

import dev.faultline.scenario.Protocols;
import dev.faultline.scenario.file.Glossary;
import dev.faultline.scenario.file.Glossary.Setting;
import dev.faultline.simulation.Protocol;
import dev.faultline.values.About;
import dev.faultline.values.RecordShape;
import java.lang.reflect.ParameterizedType;
import java.lang.reflect.Type;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/**
 * The keys of a record that {@link Glossary#configuration} does not descend into: an entry of a map
 * or list, or a record without defaults.
 *
 * @param paths where the record occurs under {@code system.config}
 */
record NestedSettings(List<String> paths, List<Setting> settings) {
  static List<NestedSettings> of(Protocol<?> protocol) {
    Map<Class<?>, NestedSettings> found = new LinkedHashMap<>();
    collect("", protocol.defaults().getClass(), found);
    return List.copyOf(found.values());
  }

  private static void collect(String prefix, Class<?> type, Map<Class<?>, NestedSettings> found) {
    RecordShape shape = RecordShape.of(type);
    for (int i = 0; i < shape.size(); i++) {
      String path = prefix + shape.key(i);
      Type held = shape.components().get(i).getGenericType();
      while (held instanceof ParameterizedType container) {
        Type[] arguments = container.getActualTypeArguments();
        path += arguments.length == 2 ? ".NAME" : container.getRawType() == List.class ? "[]" : "";
        held = arguments[arguments.length - 1];
      }
      if (!(held instanceof Class<?> nested) || !isDescribed(nested)) {
        continue;
      }
      if (found.containsKey(nested)) {
        found.get(nested).paths().add(path);
        continue;
      }
      if (shape.sectionDefaults(i).isEmpty()) {
        found.put(nested, new NestedSettings(new ArrayList<>(List.of(path)), settings(nested)));
      }
      collect(path + ".", nested, found);
    }
  }

  private static boolean isDescribed(Class<?> type) {
    return type.isRecord()
        && RecordShape.of(type).components().stream()
            .anyMatch(component -> component.isAnnotationPresent(About.class));
  }

  private static List<Setting> settings(Class<?> type) {
    return withoutRepeatedSections(
        RecordShape.defaults(type)
            .map(defaults -> Glossary.configuration((Record) defaults))
            .orElseGet(() -> withoutDefaults(RecordShape.of(type))));
  }

  /** Lists the keys of a record that has no defaults, each followed by those of its section. */
  private static List<Setting> withoutDefaults(RecordShape shape) {
    List<Setting> settings = new ArrayList<>();
    for (int i = 0; i < shape.size(); i++) {
      String key = shape.key(i);
      About about = shape.components().get(i).getAnnotation(About.class);
      settings.add(new Setting(key, Optional.empty(), about.value()));
      for (Setting inner :
          shape.sectionDefaults(i).map(Glossary::configuration).orElse(List.of())) {
        settings.add(new Setting(key + "." + inner.name(), inner.usual(), inner.about()));
      }
    }
    return settings;
  }

  /**
   * Replaces the keys of a section by a reference if an earlier section has the same ones, or one
   * of {@code balancer}, whose retry settings other protocols share.
   */
  private static List<Setting> withoutRepeatedSections(List<Setting> all) {
    Map<List<Setting>, String> sections = new HashMap<>();
    List<Setting> shared = Glossary.configuration(Protocols.installed().require("balancer"));
    for (Setting setting : shared) {
      sections.putIfAbsent(
          keysOf(setting.name() + ".", shared), "[`" + setting.name() + "`](balancer.md#settings)");
    }
    List<Setting> kept = new ArrayList<>();
    for (int i = 0; i < all.size(); i++) {
      Setting setting = all.get(i);
      List<Setting> keys = keysOf(setting.name() + ".", all);
      String earlier =
          keys.isEmpty() ? null : sections.putIfAbsent(keys, "`" + setting.name() + "`");
      if (earlier == null) {
        kept.add(setting);
      } else {
        String about = setting.about() + " Has the keys of " + earlier + ".";
        kept.add(new Setting(setting.name(), setting.usual(), about));
        i += keys.size();
      }
    }
    return kept;
  }

  private static List<Setting> keysOf(String prefix, List<Setting> all) {
    return all.stream()
        .filter(key -> key.name().startsWith(prefix))
        .map(key -> new Setting(key.name().substring(prefix.length()), key.usual(), key.about()))
        .toList();
  }
}
