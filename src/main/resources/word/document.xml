<?xml version="1.0" encoding="UTF-8" standalone="yes"?>
<!--/* A4 with 9000 twentieths of a point between the margins. Word refuses a file whose elements are not in the order of its schema. */-->
<w:document xmlns:w="http://schemas.openxmlformats.org/wordprocessingml/2006/main"
    xmlns:r="http://schemas.openxmlformats.org/officeDocument/2006/relationships"
    xmlns:wp="http://schemas.openxmlformats.org/drawingml/2006/wordprocessingDrawing"
    xmlns:a="http://schemas.openxmlformats.org/drawingml/2006/main"
    xmlns:c="http://schemas.openxmlformats.org/drawingml/2006/chart"
    xmlns:pic="http://schemas.openxmlformats.org/drawingml/2006/picture"
    xmlns:th="http://www.thymeleaf.org">
<w:body>
  <w:p th:replace="~{parts :: paragraph('Title', ${report.title})}"/>
  <w:p th:replace="~{parts :: paragraph('Subtitle', ${report.subtitle})}"/>
  <th:block th:each="block, position : ${report.blocks}" th:switch="${block.kind()}">
    <th:block th:case="'heading'"><w:p th:replace="~{parts :: paragraph('Heading1', ${block.text()})}"/></th:block>
    <th:block th:case="'caption'"><w:p th:replace="~{parts :: paragraph('Heading2', ${block.text()})}"/></th:block>
    <th:block th:case="'paragraph'"><w:p th:replace="~{parts :: paragraph('BodyText', ${block.text()})}"/></th:block>
    <th:block th:case="'note'"><w:p th:replace="~{parts :: paragraph('Note', ${block.text()})}"/></th:block>

    <w:tbl th:case="'tiles'">
      <th:block th:replace="~{parts :: even-columns(${block.tiles.size()})}"/>
      <w:tr><w:trPr><w:cantSplit/></w:trPr>
        <w:tc th:each="tile : ${block.tiles}"><w:tcPr><w:tcW th:attr="'w:w'=${9000 / block.tiles.size()}" w:type="dxa"/><w:shd w:val="clear" w:color="auto" w:fill="E8F2EC"/></w:tcPr>
          <w:p th:replace="~{parts :: paragraph('Label', ${tile.label})}"/>
          <w:p th:replace="~{parts :: paragraph('Figure', ${tile.value.text})}"/>
          <th:block th:unless="${tile.value.counts.isEmpty()}"><w:p th:replace="~{parts :: paragraph('Label', ${tile.value.fraction()})}"/></th:block>
          <th:block th:unless="${tile.beforeLabel.isEmpty()}"><w:p th:replace="~{parts :: paragraph('Label', |${tile.beforeLabel} ${tile.before.plain()}|)}"/></th:block></w:tc></w:tr></w:tbl>

    <w:p th:case="'chart'"><w:r><w:drawing><wp:inline>
      <wp:extent cx="5715000" th:attr="cy=${block.upright ? 1900000 : 250000 + 270000 * block.bars.size()}"/>
      <wp:docPr th:attr="id=${position.count * 2}, name=${block.name}"/>
      <a:graphic><a:graphicData uri="http://schemas.openxmlformats.org/drawingml/2006/chart"><c:chart th:attr="'r:id'=|chart${charts.indexOf(block)}|"/></a:graphicData></a:graphic>
    </wp:inline></w:drawing></w:r></w:p>

    <w:tbl th:case="'table'">
      <w:tblPr><w:tblStyle w:val="Ruled"/><w:tblW w:w="9000" w:type="dxa"/><w:tblLayout w:type="fixed"/></w:tblPr>
      <w:tblGrid><w:gridCol th:each="width : ${block.widths}" th:attr="'w:w'=${width * 90}"/></w:tblGrid>
      <w:tr><w:trPr><w:cantSplit/><w:tblHeader/></w:trPr>
        <w:tc th:each="name, i : ${block.header}"><w:tcPr><w:tcW th:attr="'w:w'=${block.widths.get(i.index) * 90}" w:type="dxa"/><w:shd w:val="clear" w:color="auto" w:fill="E8F2EC"/><w:vAlign w:val="center"/></w:tcPr>
          <w:p><w:pPr><w:pStyle w:val="Cell"/><w:keepNext/></w:pPr><w:r><w:rPr><w:b/></w:rPr><w:t th:text="${name}"/></w:r></w:p></w:tc></w:tr>
      <w:tr th:each="row : ${block.rows}"><w:trPr><w:cantSplit/></w:trPr>
        <w:tc th:each="cell, i : ${row}"><w:tcPr><w:tcW th:attr="'w:w'=${block.widths.get(i.index) * 90}" w:type="dxa"/><w:vAlign w:val="center"/></w:tcPr><w:p th:replace="~{parts :: paragraph('Cell', ${cell.text})}"/>
          <th:block th:unless="${cell.counts.isEmpty()}"><w:p th:replace="~{parts :: paragraph('Label', ${cell.fraction()})}"/></th:block></w:tc></w:tr></w:tbl>

    <!--/* The page has the same shades. */-->
    <w:tbl th:case="'buildings'" th:with="shades=${ {'F1F3F2', 'FBEEDD', 'F6D9B8', 'F2BE87', 'E99B55', 'E08438'} }">
      <th:block th:replace="~{parts :: even-columns(6)}"/>
      <w:tr th:each="row : ${block.rows(6)}"><w:trPr><w:cantSplit/></w:trPr>
        <w:tc th:each="building : ${row}"><w:tcPr><w:tcW w:w="1500" w:type="dxa"/><w:shd w:val="clear" w:color="auto" th:attr="'w:fill'=${shades[building.heat]}"/></w:tcPr>
          <w:p th:replace="~{parts :: paragraph('Label', ${building.name})}"/>
          <w:p><w:pPr><w:pStyle w:val="Cell"/></w:pPr><w:r><w:rPr><w:b/></w:rPr><w:t th:text="${building.count.text}"/></w:r></w:p></w:tc>
        <w:tc th:each="gap : ${#numbers.sequence(1, 6)}" th:if="${gap > row.size()}"><w:tcPr><w:tcW w:w="1500" w:type="dxa"/></w:tcPr><w:p/></w:tc></w:tr></w:tbl>

    <th:block th:case="'case'">
      <w:p th:replace="~{parts :: paragraph('Heading2', ${block.title})}"/>
      <w:p><w:pPr><w:pStyle w:val="BodyText"/><w:keepNext/></w:pPr><w:r><w:t th:text="${block.text()}"/></w:r></w:p>
      <w:tbl>
        <th:block th:replace="~{parts :: even-columns(2)}"/>
        <w:tr><w:trPr><w:cantSplit/></w:trPr>
          <w:tc th:each="photo, side : ${block.photos}" th:with="picture=${pictures.get(photo.mediaId)}"><w:tcPr><w:tcW w:w="4500" w:type="dxa"/><w:vAlign w:val="bottom"/></w:tcPr>
            <w:p th:if="${picture}"><w:pPr><w:pStyle w:val="Cell"/></w:pPr><w:r><w:drawing><wp:inline>
              <wp:extent th:attr="cx=${picture.width}, cy=${picture.height}"/>
              <wp:docPr th:attr="id=${position.count * 2 + side.index}, name=${photo.caption}, descr=|${block.title} ${photo.caption}|"/>
              <a:graphic><a:graphicData uri="http://schemas.openxmlformats.org/drawingml/2006/picture"><pic:pic>
                <pic:nvPicPr><pic:cNvPr id="0" th:attr="name=${photo.caption}"/><pic:cNvPicPr/></pic:nvPicPr>
                <pic:blipFill><a:blip th:attr="'r:embed'=|photo${photo.mediaId}|"/><a:stretch><a:fillRect/></a:stretch></pic:blipFill>
                <pic:spPr><a:xfrm><a:off x="0" y="0"/><a:ext th:attr="cx=${picture.width}, cy=${picture.height}"/></a:xfrm><a:prstGeom prst="rect"><a:avLst/></a:prstGeom></pic:spPr>
              </pic:pic></a:graphicData></a:graphic></wp:inline></w:drawing></w:r></w:p>
            <w:p th:replace="~{parts :: paragraph('Label', ${photo.caption})}"/></w:tc></w:tr></w:tbl>
    </th:block>
  </th:block>
  <w:p><w:pPr><w:keepNext/></w:pPr></w:p>
  <w:p th:each="line : ${report.signOff}"><w:pPr><w:pStyle w:val="Signature"/><w:keepNext/></w:pPr><w:r><w:t th:text="${line}"/></w:r></w:p>
  <w:sectPr>
    <w:footerReference w:type="default" r:id="footer"/>
    <w:pgSz w:w="11906" w:h="16838"/>
    <w:pgMar w:top="1440" w:right="1453" w:bottom="1440" w:left="1453" w:header="720" w:footer="720" w:gutter="0"/>
  </w:sectPr>
</w:body>
</w:document>
