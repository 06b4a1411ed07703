package dev.quorate.api;

import static org.assertj.core.api.Assertions.assertThat;

import java.io.IOException;
import java.lang.reflect.Constructor;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.stream.Collectors;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** A new component changes the constructor of a record, which Java programs may call. */
class ReleasedConstructorsTest {
  private final List<Constructor<?>> constructors = new ArrayList<>();
  private List<String> released;

  @BeforeEach
  void findConstructors() throws IOException, ClassNotFoundException {
    released = Files.readAllLines(Path.of("src/test/resources/released-constructors.txt"));
    var names = released.stream().map(line -> line.substring(0, line.indexOf('('))).distinct();
    for (var name : names.toList()) {
      constructors.addAll(List.of(Class.forName("dev.quorate.api." + name).getConstructors()));
    }
  }

  @Test
  void everyReleasedConstructorExists() {
    assertThat(constructors).map(ReleasedConstructorsTest::signature).containsAll(released);
  }

  @Test
  void constructorsThatOmitComponentsAreDeprecated() {
    assertThat(constructors)
        .filteredOn(ReleasedConstructorsTest::omitsComponents)
        .isNotEmpty()
        .allMatch(constructor -> constructor.isAnnotationPresent(Deprecated.class));
  }

  private static boolean omitsComponents(Constructor<?> constructor) {
    var type = constructor.getDeclaringClass();
    return type.isRecord() && constructor.getParameterCount() < type.getRecordComponents().length;
  }

  private static String signature(Constructor<?> constructor) {
    return Arrays.stream(constructor.getParameterTypes())
        .map(Class::getSimpleName)
        .collect(
            Collectors.joining(", ", constructor.getDeclaringClass().getSimpleName() + "(", ")"));
  }
}
