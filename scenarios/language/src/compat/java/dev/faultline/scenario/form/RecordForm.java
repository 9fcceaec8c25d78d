package dev.faultline.scenario.form;

import java.util.List;
import java.util.Optional;

/**
 * @deprecated Use {@link RecordCodec}.
 */
@Deprecated
public final class RecordForm<R extends Record> extends ForwardingForm<R> implements Form<R> {
  final RecordCodec<R> fields;

  RecordForm(RecordCodec<R> fields) {
    super(fields);
    this.fields = fields;
  }

  public RecordForm<R> orElse(String key, Object value) {
    fields.orElse(key, value);
    return this;
  }

  public RecordForm<R> leftOut(String key) {
    fields.leftOut(key);
    return this;
  }

  public RecordForm<R> with(String key, Form<?> form) {
    fields.with(key, form);
    return this;
  }

  public Keys keys(Value value) {
    return fields.keys(value);
  }

  public Form<Object> form(String key) {
    return Form.of(fields.codec(key));
  }

  public Optional<RecordForm<?>> section(String key) {
    return fields.section(key).map(section -> new RecordForm<>(section));
  }

  public Class<?> valueClass(String key) {
    return fields.valueClass(key);
  }

  public List<String> names() {
    return fields.names();
  }
}
