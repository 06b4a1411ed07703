package dev.quorate.member.sync;

import java.io.BufferedInputStream;
import java.io.DataInputStream;
import java.io.IOException;
import java.util.ArrayList;
import java.util.List;

/**
 * Reads which fields and methods a Java 8 class file uses (JVM specification, section 4.4). Neither
 * Java 8 nor ZooKeeper has a library for that.
 */
final class ConstantPool {
  private static final int UTF8 = 1;
  private static final int LONG = 5;
  private static final int DOUBLE = 6;
  private static final int CLASS = 7;
  private static final int STRING = 8;
  private static final int FIELD = 9;
  private static final int METHOD = 10;
  private static final int INTERFACE_METHOD = 11;
  private static final int METHOD_HANDLE = 15;
  private static final int METHOD_TYPE = 16;

  private final int[] tags;
  private final String[] texts;

  /** The indexes of the entries that each entry points to. */
  private final int[][] links;

  /** A use of a field, method or constructor. */
  static final class Reference {
    final String className;
    final String name;
    final String descriptor;

    Reference(String className, String name, String descriptor) {
      this.className = className;
      this.name = name;
      this.descriptor = descriptor;
    }
  }

  ConstantPool(Class<?> type) throws IOException {
    String file = "/" + type.getName().replace('.', '/') + ".class";
    try (DataInputStream in =
        new DataInputStream(new BufferedInputStream(type.getResourceAsStream(file)))) {
      in.readLong(); // the magic number and the version
      tags = new int[in.readUnsignedShort()];
      texts = new String[tags.length];
      links = new int[tags.length][];
      int index = 1;
      while (index < tags.length) {
        index += readEntry(in, index);
      }
    }
  }

  /** Returns how many indexes the entry occupies. */
  private int readEntry(DataInputStream in, int index) throws IOException {
    tags[index] = in.readUnsignedByte();
    switch (tags[index]) {
      case UTF8:
        texts[index] = in.readUTF();
        return 1;
      case LONG:
      case DOUBLE:
        in.readLong();
        return 2;
      case CLASS:
      case STRING:
      case METHOD_TYPE:
        links[index] = new int[] {in.readUnsignedShort()};
        return 1;
      case METHOD_HANDLE:
        in.readFully(new byte[3]);
        return 1;
      default: // All other entries have four bytes.
        links[index] = new int[] {in.readUnsignedShort(), in.readUnsignedShort()};
        return 1;
    }
  }

  List<Reference> references() {
    List<Reference> references = new ArrayList<>();
    for (int index = 1; index < tags.length; index++) {
      if (tags[index] == FIELD || tags[index] == METHOD || tags[index] == INTERFACE_METHOD) {
        int[] owner = links[links[index][0]];
        int[] nameAndType = links[links[index][1]];
        references.add(
            new Reference(
                texts[owner[0]].replace('/', '.'), texts[nameAndType[0]], texts[nameAndType[1]]));
      }
    }
    return references;
  }
}
