<?xml version="1.0"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Checks only what a formatter cannot: size limits, names and coding conventions. google-java-format handles the layout. -->
<module name="Checker">
  <property name="severity" value="error"/>
  <module name="FileLength">
    <property name="max" value="600"/>
    <property name="fileExtensions" value="java"/>
  </module>
  <module name="RegexpSingleline">
    <property name="format" value="System\.(out|err)\.print"/>
    <property name="message" value="Log, or write to the PrintStream that the caller passed in."/>
    <property name="fileExtensions" value="java"/>
  </module>
  <module name="SuppressWarningsFilter"/>
  <module name="TreeWalker">
    <module name="SuppressWarningsHolder"/>
    <module name="AvoidStarImport"/>
    <module name="UnusedImports"/>
    <module name="RedundantImport"/>
    <module name="OneTopLevelClass"/>
    <module name="OuterTypeFilename"/>
    <module name="NeedBraces"/>
    <module name="MethodLength">
      <property name="max" value="80"/>
      <property name="countEmpty" value="false"/>
    </module>
    <module name="CyclomaticComplexity">
      <property name="max" value="10"/>
      <property name="switchBlockAsSingleDecisionPoint" value="true"/>
    </module>
    <module name="ParameterNumber">
      <property name="max" value="7"/>
      <property name="tokens" value="METHOD_DEF,CTOR_DEF"/>
      <property name="ignoreOverriddenMethods" value="true"/>
    </module>
    <module name="MatchXpath">
      <property name="query"
                value="//SWITCH_RULE[./LITERAL_DEFAULT][../SWITCH_RULE/LITERAL_CASE//TYPE/DOT/IDENT[1][@text='Action']]"/>
      <message key="matchxpath.match" value="List the cases of a switch over Action, so that the compiler asks about a new action."/>
    </module>
    <module name="SuppressionXpathSingleFilter">
      <property name="checks" value="MatchXpath"/>
      <property name="files" value="[\\/]src[\\/](test|local|tools)[\\/]"/>
    </module>
    <module name="MissingJavadocType">
      <property name="scope" value="public"/>
      <property name="skipAnnotations" value=""/>
    </module>
  </module>
</module>
