package dev.quorate.model;

import java.lang.reflect.RecordComponent;
import java.util.Arrays;

/** Creates a record of the API in which no field is set, like the empty object in a manifest. */
public final class EmptyRecord {
  private EmptyRecord() {}

  /** Returns a record whose components are all null. None of them may have a primitive type. */
  public static <R extends Record> R of(Class<R> type) {
    var componentTypes =
        Arrays.stream(type.getRecordComponents())
            .map(RecordComponent::getType)
            .toArray(Class<?>[]::new);
    try {
      return type.getConstructor(componentTypes).newInstance(new Object[componentTypes.length]);
    } catch (ReflectiveOperationException e) {
      throw new IllegalArgumentException("cannot create an empty " + type.getSimpleName(), e);
    }
  }
}
