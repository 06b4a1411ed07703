package dev.quorate.api;

import com.fasterxml.jackson.core.JsonParser;
import com.fasterxml.jackson.databind.BeanProperty;
import com.fasterxml.jackson.databind.DeserializationContext;
import com.fasterxml.jackson.databind.JavaType;
import com.fasterxml.jackson.databind.JsonDeserializer;
import com.fasterxml.jackson.databind.deser.ContextualDeserializer;
import com.fasterxml.jackson.databind.introspect.Annotated;
import com.fasterxml.jackson.databind.introspect.AnnotatedMethod;
import com.fasterxml.jackson.databind.introspect.AnnotatedParameter;
import com.fasterxml.jackson.databind.introspect.NopAnnotationIntrospector;
import com.fasterxml.jackson.databind.module.SimpleModule;
import io.fabric8.kubernetes.api.model.KubernetesResource;
import java.io.IOException;

/**
 * Makes Jackson inspect the type of a field only when a document has a value for it. By default, it
 * first inspects every reachable type, such as all kinds of volumes for a pod, which delays each
 * CLI command.
 */
public final class LazyTypesModule extends SimpleModule {
  @Override
  public void setupModule(SetupContext context) {
    context.appendAnnotationIntrospector(new Selector());
  }

  private static final class Selector extends NopAnnotationIntrospector {
    @Override
    public Object findDeserializer(Annotated member) {
      boolean isLazy =
          switch (member) {
            case AnnotatedMethod setter ->
                setter.getParameterCount() == 1 && isModel(setter.getParameterType(0));
            case AnnotatedParameter parameter -> isModel(parameter.getType());
            default -> false;
          };
      return isLazy ? new LazyDeserializer(null) : null;
    }

    private static boolean isModel(JavaType type) {
      var element = type.isCollectionLikeType() ? type.getContentType() : type;
      return element.isConcrete()
          && (element.isRecordType() || element.isTypeOrSubTypeOf(KubernetesResource.class));
    }
  }

  private static final class LazyDeserializer extends JsonDeserializer<Object>
      implements ContextualDeserializer {
    private final BeanProperty property;

    LazyDeserializer(BeanProperty property) {
      this.property = property;
    }

    @Override
    public JsonDeserializer<?> createContextual(
        DeserializationContext context, BeanProperty field) {
      return new LazyDeserializer(field);
    }

    @Override
    public Object deserialize(JsonParser parser, DeserializationContext context)
        throws IOException {
      return context.readPropertyValue(parser, property, property.getType());
    }
  }
}
