package dev.faultline.standin;

import dev.faultline.standin.support.WriteAheadLog;
import java.io.IOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;

/** The effects of the stand-in {@link Http}. No method returns one before it is durable. */
final class HttpEffectStore {

  /** An idempotency key counts for one method and path. */
  private record Scope(String method, String path, String key) {}

  private final List<HttpEffect> effects = new ArrayList<>();
  private final Map<Scope, HttpEffect> effectsByKey = new HashMap<>();
  private final WriteAheadLog log;

  HttpEffectStore(Path file) throws IOException {
    List<String> records = WriteAheadLog.read(file);
    records.stream().map(HttpEffect::decode).forEach(this::add);
    log = WriteAheadLog.create(file, records);
  }

  /** Returns the earlier effect with this key, or else records a new one. */
  HttpEffect apply(String method, String path, Optional<String> key, String body) {
    HttpEffect effect;
    synchronized (this) {
      effect = key.map(each -> effectsByKey.get(new Scope(method, path, each))).orElse(null);
      if (effect == null) {
        effect = new HttpEffect(effects.size() + 1L, method, path, key, body);
        log.append(effect.encode());
        add(effect);
      }
    }
    log.sync();
    return effect;
  }

  List<HttpEffect> all() {
    List<HttpEffect> copy;
    synchronized (this) {
      copy = List.copyOf(effects);
    }
    log.sync();
    return copy;
  }

  private void add(HttpEffect effect) {
    effects.add(effect);
    effect
        .idempotencyKey()
        .ifPresent(key -> effectsByKey.put(new Scope(effect.method(), effect.path(), key), effect));
  }
}
