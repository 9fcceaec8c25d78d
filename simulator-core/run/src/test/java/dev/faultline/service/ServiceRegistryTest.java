package dev.faultline.service;

import static org.assertj.core.api.Assertions.assertThat;
import static org.assertj.core.api.Assertions.assertThatThrownBy;
import static org.assertj.core.api.Assertions.entry;
import static org.assertj.core.api.Assertions.tuple;
import static org.assertj.core.api.Assertions.within;

import dev.faultline.check.Model;
import dev.faultline.fixtures.Accounts;
import dev.faultline.fixtures.Accounts.Move;
import dev.faultline.fixtures.Accounts.Sum;
import dev.faultline.service.KvOperation.Append;
import dev.faultline.service.KvOperation.CompareAndSet;
import dev.faultline.service.KvOperation.Get;
import dev.faultline.service.KvOperation.Put;
import dev.faultline.service.Service.Field;
import dev.faultline.service.Service.Kind;
import dev.faultline.values.Inline;
import dev.faultline.values.Share;
import dev.faultline.values.Spelled;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.junit.jupiter.api.DisplayName;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

class ServiceRegistryTest {
  static List<Service> services() {
    return ServiceRegistry.all();
  }

  @Test
  @DisplayName("the kinds of operation have a fixed order")
  void kinds() {
    assertThat(ServiceRegistry.all())
        .extracting(Service::name)
        .containsExactly("kv", "register", "decision");
    assertThat(ServiceRegistry.named("kv").kinds())
        .extracting(Kind::name)
        .containsExactly("get", "put", "append", "cas");
    assertThat(ServiceRegistry.named("register").kinds())
        .extracting(Kind::name)
        .containsExactly("read", "write", "cas");
    assertThat(ServiceRegistry.named("decision").kinds())
        .extracting(Kind::name)
        .containsExactly("propose");
  }

  @ParameterizedTest
  @MethodSource("services")
  @DisplayName("the default mix names every kind and adds to 100%")
  void defaultMix(Service service) {
    assertThat(service.defaultMix().keySet())
        .containsExactlyElementsOf(service.kinds().stream().map(Kind::name).sorted().toList());
    double sum = service.defaultMix().values().stream().mapToDouble(share -> share.value()).sum();
    assertThat(sum).isEqualTo(1, within(1e-12));
  }

  @ParameterizedTest
  @MethodSource("services")
  @DisplayName("every kind survives the way to text and back")
  void roundTrip(Service service) {
    for (Kind kind : service.kinds()) {
      Record drawn = service.draw(kind.name(), "k1", "v17", "v16");
      assertThat(service.kindOf(drawn)).isEqualTo(kind.name());
      assertThat(service.fields(drawn).sequencedKeySet())
          .containsExactlyElementsOf(kind.fields().stream().map(Field::name).toList());
      assertThat(service.operation(kind.name(), service.fields(drawn))).isEqualTo(drawn);
    }
  }

  @ParameterizedTest
  @MethodSource("services")
  @DisplayName("an operation only reads exactly when it writes nothing")
  void readsOnly(Service service) {
    for (Kind kind : service.kinds()) {
      Record drawn = service.draw(kind.name(), "k1", "v17", "v16");
      boolean reads = kind.name().equals("get") || kind.name().equals("read");
      assertThat(service.readsOnly(drawn)).as(kind.name()).isEqualTo(reads);
      assertThat(service.written(drawn).isEmpty()).as(kind.name()).isEqualTo(reads);
      service.written(drawn).ifPresent(value -> assertThat(value).isEqualTo("v17"));
    }
  }

  @Test
  @DisplayName("fields go where their names say, whatever their order")
  void fields() {
    Service kv = ServiceRegistry.named("kv");
    Map<String, String> swapped = new LinkedHashMap<>();
    swapped.put("value", "v17");
    swapped.put("key", "k1");
    assertThat(kv.operation("put", swapped)).isEqualTo(new Put("k1", "v17"));
    assertThat(kv.operation("cas", Map.of("key", "k1", "expected", "v16", "value", "v17")))
        .isEqualTo(new CompareAndSet("k1", "v16", "v17"));
  }

  @Test
  @DisplayName("the components of a record are the fields, and annotations say what they are")
  void fieldsOfARecord() {
    Kind move = new Accounts().kind("move");
    assertThat(move.about()).isEqualTo("Moves money.");
    assertThat(move.fields())
        .extracting(Field::name, Field::type, Field::isKey)
        .containsExactly(
            tuple("from", String.class, true),
            tuple("to", String.class, true),
            tuple("amount", long.class, false));
    assertThat(move.values(new Move("a", "b", 7)))
        .containsExactly(entry("from", "a"), entry("to", "b"), entry("amount", 7L));
  }

  @Test
  @DisplayName("what is no text cannot be made of texts")
  void numbersAreNoTexts() {
    assertThatThrownBy(
            () -> new Accounts().operation("move", Map.of("from", "a", "to", "b", "amount", "7")))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(
            "the operation 'move' cannot be created from text, because not all its fields are strings; call the constructor of Move");
  }

  @Test
  @DisplayName("simpler operations say no more, and have less in them")
  void simpler() {
    assertThat(ServiceRegistry.named("kv").simpler(new CompareAndSet("k1", "v1", "v2")))
        .containsExactly(new Get("k1"), new Put("k1", "v2"), new Append("k1", "v2"));
    assertThat(new Accounts().simpler(new Move("a", "b", 7)))
        .containsExactly(new Move("a", "b", 1));
    assertThat(new Accounts().simpler(new Sum(List.of("a", "b"))))
        .containsExactly(new Sum(List.of("b")), new Sum(List.of("a")));
    assertThat(new Accounts().simpler(new Sum(List.of("a")))).isEmpty();
  }

  record Shelves(String name, String about, List<Kind> kinds, Optional<Model<?, ?, ?>> model)
      implements Service {}

  @Test
  void anOperationShrinksOnlyToKindsWhoseFieldsHaveItsTypes() {
    record Take(int count, boolean all, Optional<Long> version) {}
    record TakeIf(long version) {}
    record TakeAny(int count, boolean all) {}
    Take take = new Take(1, true, Optional.of(3L));
    Share third = Share.parse("30%");
    List<Kind> kinds =
        List.of(
            Kind.writing("take", Take.class, third, any -> take),
            Kind.writing("takeIf", TakeIf.class, third, any -> new TakeIf(3)),
            Kind.writing("takeAny", TakeAny.class, third, any -> new TakeAny(1, true)));

    assertThat(new Shelves("shelves", "", kinds, Optional.empty()).simpler(take))
        .containsExactly(new TakeAny(1, true));
  }

  @Test
  void anOperationShrinksToAKindWithInlinedAndRespelledFields() {
    record Place(@Spelled("in") String shelf) {}
    record Look(@Inline Place place) {}
    record Stock(@Spelled("in") String shelf, String item) {}
    Share half = Share.parse("50%");
    Kind look = Kind.reading("look", Look.class, half, any -> new Look(new Place("top")));
    Kind stock = new Kind("stock", Stock.class, false, half, any -> new Stock("top", "tea"));
    Service service = new Shelves("shelves", "", List.of(look, stock), Optional.empty());

    assertThat(look.fields()).extracting(Field::name).containsExactly("in");
    assertThat(service.simpler(new Stock("top", "tea")))
        .containsExactly(new Look(new Place("top")));
  }

  @ParameterizedTest(name = "{0} {1} {2}")
  @CsvSource(
      delimiter = '|',
      textBlock =
          """
          kv       | puts  | key,value     | kv has no operation 'puts': expected get, put, append or cas
          kv       | put   | key           | put needs 'value': expected key and value
          kv       | cas   | key,value     | cas needs 'expected': expected key, expected and value
          kv       | get   | key,zoo,value | get has no field 'value': expected key
          register | read  | key           | read has no field 'key': expected no fields
          register | write | key,value     | write has no field 'key': expected value
          """)
  void anInvalidOperationIsRefusedWithItsReason(
      String service, String kind, String fields, String message) {
    Map<String, String> given = new LinkedHashMap<>();
    for (String field : fields.split(",")) {
      given.put(field, "x");
    }
    assertThatThrownBy(() -> ServiceRegistry.named(service).operation(kind, given))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage(message);
  }

  @Test
  void unknownServiceAndKind() {
    assertThatThrownBy(() -> ServiceRegistry.named("kvs"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("there is no service 'kvs': expected kv, register or decision");
    assertThatThrownBy(() -> ServiceRegistry.named("register").draw("get", "k", "v", "w"))
        .isInstanceOf(IllegalArgumentException.class)
        .hasMessage("register has no operation 'get': expected read, write or cas");
  }
}
