package dev.faultline.values;

import static org.assertj.core.api.Assertions.assertThat;

import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;

class PerClassCacheTest {
  @Test
  @DisplayName("each class has its own value, computed once, with more classes than places")
  void collisions() {
    List<Class<?>> types =
        Stream.of(int.class, long.class, String.class)
            .flatMap(type -> Stream.<Class<?>>iterate(type, Class::arrayType).limit(200))
            .toList();
    List<Class<?>> computed = new ArrayList<>();
    PerClassCache<String> names =
        new PerClassCache<>(type -> {
          computed.add(type);
          return type.getName();
        });

    types.forEach(names::get);

    assertThat(types).allMatch(type -> names.get(type).equals(type.getName()));
    assertThat(computed).isEqualTo(types);
  }
}
