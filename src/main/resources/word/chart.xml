<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--/* The values stand in the chart itself, so the file needs no embedded workbook. */-->
<c:chartSpace xmlns:c="http://schemas.openxmlformats.org/drawingml/2006/chart" xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main" xmlns:th="http://www.thymeleaf.org">
  <c:roundedCorners val="0"/>
  <c:chart>
    <c:autoTitleDeleted val="1"/>
    <c:plotArea>
      <c:layout/>
      <c:barChart>
        <c:barDir th:attr="val=${chart.upright ? 'col' : 'bar'}"/><c:grouping val="clustered"/><c:varyColors val="0"/>
        <c:ser th:each="name, series : ${chart.series}">
          <c:idx th:attr="val=${series.index}"/><c:order th:attr="val=${series.index}"/><c:tx><c:v th:text="${name}"/></c:tx>
          <c:spPr><a:solidFill><a:srgbClr th:attr="val=${series.first ? '2F6F4F' : 'D9762B'}"/></a:solidFill></c:spPr><c:invertIfNegative val="0"/>
          <c:dLbls><c:numFmt formatCode="0;;" sourceLinked="0"/>
            <!--/* In the colour and size of their bars, the values of two neighbours do not read as one number. */-->
            <c:txPr th:if="${chart.series.size() > 1}"><a:bodyPr/><a:lstStyle/><a:p><a:pPr><a:defRPr sz="600"><a:solidFill><a:srgbClr th:attr="val=${series.first ? '2F6F4F' : 'B85A12'}"/></a:solidFill></a:defRPr></a:pPr></a:p></c:txPr>
            <c:dLblPos val="outEnd"/><c:showLegendKey val="0"/><c:showVal val="1"/><c:showCatName val="0"/><c:showSerName val="0"/><c:showPercent val="0"/><c:showBubbleSize val="0"/></c:dLbls>
          <c:cat><c:strLit><c:ptCount th:attr="val=${chart.bars.size()}"/><c:pt th:each="bar, i : ${chart.bars}" th:attr="idx=${i.index}"><c:v th:text="${bar.label}"/></c:pt></c:strLit></c:cat>
          <c:val><c:numLit><c:formatCode>General</c:formatCode><c:ptCount th:attr="val=${chart.bars.size()}"/><c:pt th:each="bar, i : ${chart.bars}" th:attr="idx=${i.index}"><c:v th:text="${bar.values[series.index].size}"/></c:pt></c:numLit></c:val>
        </c:ser>
        <c:gapWidth val="60"/><c:axId val="1"/><c:axId val="2"/>
      </c:barChart>
      <c:catAx>
        <c:axId val="1"/><c:scaling><c:orientation th:attr="val=${chart.upright ? 'minMax' : 'maxMin'}"/></c:scaling><c:delete val="0"/><c:axPos th:attr="val=${chart.upright ? 'b' : 'l'}"/>
        <c:majorTickMark val="none"/><c:minorTickMark val="none"/><c:tickLblPos val="nextTo"/>
        <c:spPr><a:ln w="6350"><a:solidFill><a:srgbClr val="4C5A53"/></a:solidFill></a:ln></c:spPr>
        <c:txPr><a:bodyPr rot="0" vert="horz"/><a:lstStyle/><a:p><a:pPr><a:defRPr sz="800"/></a:pPr></a:p></c:txPr>
        <c:crossAx val="2"/><c:crosses val="autoZero"/>
      </c:catAx>
      <c:valAx>
        <c:axId val="2"/><c:scaling><c:orientation val="minMax"/><c:min val="0"/></c:scaling><c:delete val="1"/><c:axPos th:attr="val=${chart.upright ? 'l' : 'b'}"/>
        <c:crossAx val="1"/><c:crosses val="autoZero"/><c:crossBetween val="between"/>
      </c:valAx>
      <c:spPr><a:noFill/></c:spPr>
    </c:plotArea>
    <c:legend th:if="${chart.series.size() > 1}"><c:legendPos val="t"/><c:overlay val="0"/></c:legend>
    <c:plotVisOnly val="1"/>
  </c:chart>
  <c:spPr><a:noFill/><a:ln><a:noFill/></a:ln></c:spPr>
  <c:txPr><a:bodyPr/><a:lstStyle/><a:p><a:pPr><a:defRPr sz="900"/></a:pPr></a:p></c:txPr>
</c:chartSpace>
