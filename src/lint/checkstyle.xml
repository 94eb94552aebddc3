<?xml version="1.0" encoding="UTF-8"?>
<!DOCTYPE module PUBLIC "-//Checkstyle//DTD Checkstyle Configuration 1.3//EN" "https://checkstyle.org/dtds/configuration_1_3.dtd">
<!-- Layout is the formatter's job, and likely bugs are Error Prone's. These are the conventions that neither sees. -->
<module name="Checker">
  <property name="charset" value="UTF-8"/>
  <property name="localeLanguage" value="en"/>
  <module name="FileLength">
    <property name="max" value="400"/>
  </module>
  <module name="SuppressWarningsFilter"/>
  <module name="SuppressionSingleFilter">
    <property name="files" value="[\\/]src[\\/]test[\\/]"/>
    <property name="id" value="mainOnly"/>
  </module>

  <module name="TreeWalker">
    <module name="SuppressWarningsHolder"/>

    <!-- Names -->
    <module name="PackageName"/>
    <module name="TypeName"/>
    <module name="MethodName"/>
    <module name="MemberName"/>
    <module name="ConstantName"/>
    <module name="ParameterName"/>
    <module name="LocalVariableName"/>
    <module name="RecordComponentName"/>
    <module name="TypeName">
      <property name="format" value="^(?!.*(Impl|Utils?|Helper|Manager)$).*$"/>
      <property name="id" value="vagueName"/>
      <message key="name.invalidPattern" value="Name ''{0}'' after what it does, without Impl, Util, Helper or Manager."/>
    </module>

    <!-- Imports -->
    <module name="AvoidStarImport"/>
    <module name="IllegalImport">
      <property name="illegalPkgs" value="sun, jdk.internal, javax.annotation, org.jetbrains.annotations"/>
      <property name="illegalClasses"
                value="java.util.Date, java.util.Calendar, java.text.SimpleDateFormat, org.springframework.lang.Nullable, jakarta.annotation.Nullable, org.junit.jupiter.api.Disabled"/>
    </module>

    <!-- Structure -->
    <module name="OneTopLevelClass"/>
    <module name="NeedBraces"/>
    <module name="EmptyStatement"/>
    <module name="EmptyCatchBlock"/>
    <module name="InnerAssignment"/>
    <module name="MultipleVariableDeclarations"/>
    <module name="SimplifyBooleanExpression"/>
    <module name="SimplifyBooleanReturn"/>
    <module name="MethodLength">
      <property name="max" value="60"/>
    </module>
    <module name="CyclomaticComplexity">
      <property name="max" value="15"/>
      <property name="switchBlockAsSingleDecisionPoint" value="true"/>
    </module>
    <module name="NestedIfDepth">
      <property name="max" value="2"/>
    </module>

    <!-- Comments -->
    <module name="MissingJavadocType">
      <property name="id" value="mainOnly"/>
    </module>
    <module name="InvalidJavadocPosition"/>
    <module name="TodoComment">
      <property name="format" value="\b(TODO|FIXME)\b"/>
    </module>

    <!-- Tests move the clock, so the program must not read another one. -->
    <module name="RegexpSinglelineJava">
      <property name="id" value="mainOnly"/>
      <property name="format" value="\b(Instant|LocalDate|LocalTime|LocalDateTime|ZonedDateTime|OffsetDateTime)\.now\(\)|System\.currentTimeMillis\(\)"/>
      <property name="ignoreComments" value="true"/>
      <property name="message" value="Read the time from the injected Clock."/>
    </module>
    <module name="RegexpSinglelineJava">
      <property name="id" value="mainOnly"/>
      <property name="format" value="\.printStackTrace\(\)"/>
      <property name="ignoreComments" value="true"/>
      <property name="message" value="Give the exception to the logger."/>
    </module>
  </module>
</module>
